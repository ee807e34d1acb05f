package dev.troupe.cli.command;

import picocli.CommandLine.Command;

/** {@code troupe policy}. */
@Command(name = "policy", hidden = true)
public final class PolicyCommand {}
