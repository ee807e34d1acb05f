package dev.troupe.cli.command;

import picocli.CommandLine.Command;

/** {@code troupe at}. */
@Command(name = "at", hidden = true)
public final class AtCommand {}
