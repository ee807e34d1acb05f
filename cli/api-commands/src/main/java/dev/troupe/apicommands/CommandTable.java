package dev.troupe.apicommands;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;

/** The commands of a program, by the topics of its help. */
public final class CommandTable {
    /** What a reader of {@code troupe --help} wants to do. */
    public enum Topic {
        LOCAL("Run a cluster on this machine"),
        MACHINES("Set up and upgrade machines"),
        INSPECT("Inspect a cluster"),
        HISTORY("Look into the past, and undo"),
        TRY("Try a change or a failure"),
        MANAGE("Manage users, images, volumes and the network"),
        RECOVER("Back up and recover"),
        HELP("Read about a command"),
        /** Its commands are hidden. */
        INTERNAL("Only Troupe runs these");

        private final String heading;

        Topic(String heading) {
            this.heading = heading;
        }
    }

    private final Map<Class<?>, Topic> commands = new LinkedHashMap<>();
    private final Map<Class<?>, List<Class<?>>> extensions = new HashMap<>();

    public CommandTable add(Topic topic, Class<?>... more) {
        List.of(more).forEach(command -> commands.put(command, topic));
        return this;
    }

    /** Adds subcommands to those that a command declares. */
    public CommandTable extend(Class<?> command, Class<?>... subcommands) {
        extensions.put(command, List.of(subcommands));
        return this;
    }

    Optional<Class<?>> find(String name) {
        return commands.keySet().stream()
                .filter(command -> name(command).equals(name))
                .findFirst();
    }

    /** Whether it is one of the commands that inspect a cluster or its past. */
    boolean asksCluster(String name) {
        return find(name)
                .map(commands::get)
                .filter(topic -> topic == Topic.INSPECT || topic == Topic.HISTORY)
                .isPresent();
    }

    private static String name(Class<?> command) {
        return command.getAnnotation(Command.class).name();
    }

    /** Makes all commands subcommands of the root. */
    public void attachAll(CommandSpec root) {
        commands.keySet().forEach(command -> attach(command, root));
        root.addSubcommand("help", new CommandLine(CommandLine.HelpCommand.class));
    }

    void attach(Class<?> command, CommandSpec root) {
        CommandLine line = new CommandLine(command);
        extensions.getOrDefault(command, List.of()).forEach(line::addSubcommand);
        root.addSubcommand(name(command), line);
    }

    /** The list of commands in the root's help. */
    String describe(CommandLine.Help help) {
        StringBuilder text = new StringBuilder();
        for (Topic topic : Topic.values()) {
            Map<String, CommandLine.Help> shown = new LinkedHashMap<>(help.subcommands());
            shown.keySet().removeIf(name -> find(name).map(commands::get).orElse(Topic.HELP) != topic);
            if (!shown.isEmpty()) {
                text.append('\n').append(topic.heading).append(":\n").append(help.commandList(shown));
            }
        }
        return text.toString();
    }
}
