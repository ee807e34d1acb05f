package dev.troupe.cli.command;

import picocli.CommandLine.Command;

/** {@code troupe plan}. */
@Command(name = "plan", hidden = true)
public final class PlanCommand {}
