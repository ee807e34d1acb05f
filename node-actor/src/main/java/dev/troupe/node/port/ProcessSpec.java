package dev.troupe.node.port;

import java.util.List;

/**
 * The process of a container.
 *
 * @param command replaces the image's entry point; empty keeps it
 * @param args replace the image's command; empty keeps it, unless {@code command} is given
 * @param workingDirectory the directory in which it starts, or empty for that of the image
 * @param environment the variables in their order; a later one wins over an earlier one and over those of the image
 * @param stdinOnce whether the input ends when the first attached client disconnects
 */
public record ProcessSpec(
        List<String> command,
        List<String> args,
        String workingDirectory,
        List<EnvironmentVariable> environment,
        boolean stdin,
        boolean stdinOnce,
        boolean tty) {

    /** One variable of the environment. */
    public record EnvironmentVariable(String name, String value) {}

    public ProcessSpec {
        command = List.copyOf(command);
        args = List.copyOf(args);
        environment = List.copyOf(environment);
    }

    /** A process without input or terminal, and with the image's variables only. */
    public static ProcessSpec of(String... command) {
        return new ProcessSpec(List.of(command), List.of(), "", List.of(), false, false, false);
    }
}
