package dev.troupe.cli.command;

import picocli.CommandLine.Command;

/** {@code troupe undo}. */
@Command(name = "undo", hidden = true)
public final class UndoCommand {}
