package dev.troupe.apicommands.command;

import picocli.CommandLine.Command;

/** {@code troupe policy}. */
@Command(
        name = "policy",
        description = "Tries admission policies and Pod Security levels before they are in force.",
        subcommands = PolicyTryCommand.class)
public final class PolicyCommand {}
