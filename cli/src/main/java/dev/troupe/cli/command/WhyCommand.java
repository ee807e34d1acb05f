package dev.troupe.cli.command;

import picocli.CommandLine.Command;

/** {@code troupe why}. */
@Command(name = "why", hidden = true)
public final class WhyCommand {}
