package dev.troupe.cli.command;

import picocli.CommandLine.Command;

/** {@code troupe blame}. */
@Command(name = "blame", hidden = true)
public final class BlameCommand {}
