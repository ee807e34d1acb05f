package dev.troupe.apicommands;

import dev.troupe.api.Failures;
import dev.troupe.host.network.MachineRoutes;
import dev.troupe.host.terminal.TerminalStream;
import dev.troupe.host.terminal.TerminalText;
import dev.troupe.version.TroupeVersion;
import java.io.PrintWriter;
import java.io.StringWriter;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** Parses a command line, and runs its command. */
public final class CommandRunner {
    private static final String PREFER_IPV6 = "java.net.preferIPv6Addresses";

    /** Marks a command that works for a node, with its output in a log file. */
    public interface WritesLog {}

    /** {@code troupe} without a command. */
    @Command(
            name = "troupe",
            description = "A container orchestrator that speaks Kubernetes' API.",
            mixinStandardHelpOptions = true,
            commandListHeading = "",
            footer = {"", "In a checkout also: ./troupe test, lint, simulate, bench and package."})
    public static class Root implements Runnable {
        @Spec
        private CommandSpec spec = CommandSpec.create();

        @Override
        public void run() {
            spec.commandLine().usage(spec.commandLine().getOut());
        }
    }

    /** A mistake in a file that gives options. The help of the command would only bury its message. */
    public static final class FileMistake extends CommandLine.ParameterException {
        private static final long serialVersionUID = 1L;

        public FileMistake(CommandLine command, String message, Exception cause) {
            super(command, message, cause);
        }
    }

    private CommandRunner() {}

    /** Sets up this JVM for the command that the arguments name, and returns the parser for them. */
    public static CommandLine prepare(CommandTable table, String[] arguments) {
        String name = arguments.length == 0 ? "" : arguments[0];
        if (table.find(name).filter(WritesLog.class::isAssignableFrom).isEmpty()) {
            // Before anything logs: commands print messages for users; log messages are for a node's log.
            System.setProperty("troupe.log-level", "WARN");
            System.setOut(new TerminalStream(System.out));
            System.setErr(new TerminalStream(System.err));
        }
        prepareNetwork();
        if (table.asksCluster(name)) {
            TlsWarmUp.start();
        }
        // picocli would search for Groovy, and a search for a missing class opens all jars.
        System.setProperty("picocli.disable.closures", "true");
        return commandLine(table, name);
    }

    public static void prepareNetwork() {
        // Before the JDK's HTTP client is loaded: otherwise it withholds the password in HTTPS_PROXY from the proxy.
        System.setProperty("jdk.http.auth.tunneling.disabledSchemes", "");
        if (System.getProperty(PREFER_IPV6) == null && MachineRoutes.THIS.hasOnlyIpv6()) {
            // Before the JDK's addresses are loaded. Its clients try only the first address of a name, by default an
            // IPv4 one.
            System.setProperty(PREFER_IPV6, "true");
        }
    }

    /** @param name if it is a command, only that one is known, because reading the options of all would delay each start */
    public static CommandLine commandLine(CommandTable table, String name) {
        CommandLine commands = new CommandLine(new Root());
        // The search for the version's file opens most jars, so it waits until somebody asks.
        CommandSpec root =
                commands.getCommandSpec().versionProvider(() -> new String[] {"troupe " + TroupeVersion.TEXT});
        if (!name.equals("--version")) {
            table.find(name).ifPresentOrElse(command -> table.attach(command, root), () -> table.attachAll(root));
        }
        commands.getHelpSectionMap().put(CommandLine.Model.UsageMessageSpec.SECTION_KEY_COMMAND_LIST, table::describe);
        addHelp(commands);
        commands.setExecutionStrategy(new PastGuard(System.getenv()));
        CommandLine kubectl = commands.getSubcommands().get("kubectl");
        if (kubectl != null) {
            kubectl.setStopAtPositional(true); // all arguments from the first one on are kubectl's
            kubectl.setUnmatchedOptionsArePositionalParams(true);
        }
        if (name.equals("at") || name.equals("open")) {
            commands.setExpandAtFiles(false); // @FILE is an argument of the command that it runs
        }
        CommandLine.IParameterExceptionHandler withHelp = commands.getParameterExceptionHandler();
        commands.setParameterExceptionHandler((wrong, arguments) -> {
            if (wrong instanceof FileMistake) {
                failed(wrong, wrong.getCommandLine().getErr());
                return CommandLine.ExitCode.USAGE;
            }
            return withHelp.handleParseException(wrong, arguments);
        });
        return commands.setExecutionExceptionHandler((failure, command, parsed) -> failed(failure, command.getErr()));
    }

    /** Adds the option --help to every command. */
    private static void addHelp(CommandLine commands) {
        for (CommandLine command : commands.getSubcommands().values()) {
            CommandLine.Model.CommandSpec spec = command.getCommandSpec();
            if (spec.findOption("--help") == null) {
                spec.addOption(CommandLine.Model.OptionSpec.builder("-h", "--help")
                        .usageHelp(true)
                        .description("Shows this help message and exits.")
                        .build());
            }
            addHelp(command);
        }
    }

    /** Prints one line; returns the exit code. */
    public static int failed(Exception failure, PrintWriter errors) {
        errors.println("troupe: " + TerminalText.message(Failures.text(failure)));
        if (System.getenv("TROUPE_TRACE") != null) {
            StringWriter trace = new StringWriter();
            failure.printStackTrace(new PrintWriter(trace));
            errors.println(TerminalText.message(trace.toString().stripTrailing()));
        }
        return 1;
    }
}
