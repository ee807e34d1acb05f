package dev.troupe.cli;

import dev.troupe.api.Failures;
import dev.troupe.cli.aotcache.TrainClientCommand;
import dev.troupe.cli.aotcache.TrainCommand;
import dev.troupe.cli.aotcache.TrainRunCommand;
import dev.troupe.cli.client.ClientArchive;
import dev.troupe.cli.command.AtCommand;
import dev.troupe.cli.command.BackupCommand;
import dev.troupe.cli.command.BlameCommand;
import dev.troupe.cli.command.CaCommand;
import dev.troupe.cli.command.ChangeAddressCommand;
import dev.troupe.cli.command.ChangeEndpointCommand;
import dev.troupe.cli.command.ChaosCommand;
import dev.troupe.cli.command.CheckCommand;
import dev.troupe.cli.command.DiffCommand;
import dev.troupe.cli.command.DownCommand;
import dev.troupe.cli.command.ForkCommand;
import dev.troupe.cli.command.ForkRunCommand;
import dev.troupe.cli.command.HistoryCommand;
import dev.troupe.cli.command.ImageCommand;
import dev.troupe.cli.command.InitCommand;
import dev.troupe.cli.command.JoinCommand;
import dev.troupe.cli.command.JvmOptionsCommand;
import dev.troupe.cli.command.KeptCommand;
import dev.troupe.cli.command.KubeCommand;
import dev.troupe.cli.command.KubectlCommand;
import dev.troupe.cli.command.LogLevelCommand;
import dev.troupe.cli.command.NetworkCommand;
import dev.troupe.cli.command.NodeCommand;
import dev.troupe.cli.command.NodeRunCommand;
import dev.troupe.cli.command.NodeShutdownCommand;
import dev.troupe.cli.command.PlanCommand;
import dev.troupe.cli.command.PolicyCommand;
import dev.troupe.cli.command.RebalanceCommand;
import dev.troupe.cli.command.RecoverCommand;
import dev.troupe.cli.command.RejoinCommand;
import dev.troupe.cli.command.ReplayCommand;
import dev.troupe.cli.command.ResetCommand;
import dev.troupe.cli.command.RestoreCommand;
import dev.troupe.cli.command.RestoreRunCommand;
import dev.troupe.cli.command.StandInCommand;
import dev.troupe.cli.command.StatusCommand;
import dev.troupe.cli.command.SupportBundleCommand;
import dev.troupe.cli.command.TokenCommand;
import dev.troupe.cli.command.UiCommand;
import dev.troupe.cli.command.UndoCommand;
import dev.troupe.cli.command.UpCommand;
import dev.troupe.cli.command.UpgradeCommand;
import dev.troupe.cli.command.UserCommand;
import dev.troupe.cli.command.VolumeCommand;
import dev.troupe.cli.command.WhyCommand;
import dev.troupe.host.network.MachineRoutes;
import dev.troupe.host.terminal.TerminalStream;
import dev.troupe.host.terminal.TerminalText;
import dev.troupe.server.TroupeVersion;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/** The command line. */
@Command(
        name = "troupe",
        description = "A container orchestrator that speaks Kubernetes' API.",
        mixinStandardHelpOptions = true,
        footer = {"", "In a checkout also: ./troupe test, lint, simulate, bench and package."})
public sealed class Main implements Runnable {

    /** With all commands, for the generators of man pages and shell completion. */
    @Command(
            subcommands = {
                UpCommand.class,
                DownCommand.class,
                StatusCommand.class,
                CheckCommand.class,
                LogLevelCommand.class,
                SupportBundleCommand.class,
                KubectlCommand.class,
                KubeCommand.class,
                ImageCommand.class,
                VolumeCommand.class,
                NetworkCommand.class,
                RebalanceCommand.class,
                NodeCommand.class,
                ChaosCommand.class,
                ReplayCommand.class,
                DiffCommand.class,
                HistoryCommand.class,
                AtCommand.class,
                UiCommand.class,
                UndoCommand.class,
                KeptCommand.class,
                BlameCommand.class,
                WhyCommand.class,
                PlanCommand.class,
                PolicyCommand.class,
                BackupCommand.class,
                RestoreCommand.class,
                RestoreRunCommand.class,
                RecoverCommand.class,
                ForkCommand.class,
                ForkRunCommand.class,
                UpgradeCommand.class,
                InitCommand.class,
                JoinCommand.class,
                RejoinCommand.class,
                TokenCommand.class,
                UserCommand.class,
                CaCommand.class,
                ChangeAddressCommand.class,
                ChangeEndpointCommand.class,
                ResetCommand.class,
                NodeRunCommand.class,
                NodeShutdownCommand.class,
                StandInCommand.class,
                JvmOptionsCommand.class,
                TrainCommand.class,
                TrainRunCommand.class,
                TrainClientCommand.class,
                CommandLine.HelpCommand.class
            })
    public static final class Complete extends Main {}

    private static final String PREFER_IPV6 = "java.net.preferIPv6Addresses";

    /** Commands that work for a node, with their output in a log file. */
    private static final Set<String> LOGGING =
            Set.of("node-run", "node-shutdown", "dns-stand-in", "restore-run", "train-run");

    private Main() {}

    /** Runs one command; the exit code is the command's. */
    public static void main(String[] arguments) {
        if (arguments.length == 0 || !LOGGING.contains(arguments[0])) {
            // Before anything logs: commands print messages for users; log messages are for a node's log.
            System.setProperty("troupe.log-level", "WARN");
            System.setOut(new TerminalStream(System.out));
            System.setErr(new TerminalStream(System.err));
        }
        // Before the JDK's HTTP client is loaded: otherwise it withholds the password in HTTPS_PROXY from the proxy.
        System.setProperty("jdk.http.auth.tunneling.disabledSchemes", "");
        if (System.getProperty(PREFER_IPV6) == null && MachineRoutes.THIS.hasOnlyIpv6()) {
            // Before the JDK's addresses are loaded. Its clients try only the first address of a name, by default an
            // IPv4 one.
            System.setProperty(PREFER_IPV6, "true");
        }
        int exitCode = ClientArchive.isRunning() ? runAsClient(arguments) : run(arguments);
        if (exitCode != NodeRunCommand.KEEPS_RUNNING) {
            System.exit(exitCode);
        }
    }

    private static int run(String[] arguments) {
        return arguments.length == 2 && arguments[0].equals("node-run") && !arguments[1].startsWith("-")
                ? runNode(arguments[1])
                : commandLine(needed(arguments)).execute(arguments);
    }

    /** Refuses a command that needs a node before its class is read, which may need missing libraries. */
    private static int runAsClient(String[] arguments) {
        PrintWriter errors = new PrintWriter(System.err, true, System.err.charset());
        if (arguments.length > 0 && ClientArchive.lacks(arguments[0])) {
            return failed(ClientArchive.refusal("troupe " + arguments[0]), errors);
        }
        try {
            return commandLine(needed(arguments))
                    .setExecutionStrategy(Main::executeAsClient)
                    .execute(arguments);
        } catch (NoClassDefFoundError missing) {
            return failed(ClientArchive.refusal("this command (with " + missing.getMessage() + ")"), errors);
        }
    }

    private static int executeAsClient(CommandLine.ParseResult parsed) {
        CommandLine command = parsed.asCommandLineList().getLast();
        String name = command.getCommandSpec().qualifiedName();
        return ClientArchive.lacks(name.replaceFirst("^troupe ", ""))
                ? failed(ClientArchive.refusal(name), command.getErr())
                : new CommandLine.RunLast().execute(parsed);
    }

    /** Without the parser of command lines, which would take a tenth of a second. */
    private static int runNode(String file) {
        try {
            return NodeRunCommand.run(Path.of(file));
        } catch (RuntimeException failure) {
            return failed(failure, new PrintWriter(System.err, true, System.err.charset()));
        }
    }

    /** Prints one line; returns the exit code. */
    private static int failed(Exception failure, PrintWriter errors) {
        errors.println("troupe: " + TerminalText.message(Failures.text(failure)));
        if (System.getenv("TROUPE_TRACE") != null) {
            StringWriter trace = new StringWriter();
            failure.printStackTrace(new PrintWriter(trace));
            errors.println(TerminalText.message(trace.toString().stripTrailing()));
        }
        return 1;
    }

    /** Only the command that the arguments name, because reading the options of all would delay each start. */
    private static List<Class<?>> needed(String[] arguments) {
        for (Class<?> command : all()) {
            Command declared = command.getAnnotation(Command.class);
            if (arguments.length > 0 && declared.name().equals(arguments[0]) && !declared.helpCommand()) {
                return List.of(command);
            }
        }
        return all();
    }

    /** Not a constant, because a node starts without reading any annotation. */
    private static List<Class<?>> all() {
        return Stream.of(Complete.class.getAnnotation(Command.class).subcommands())
                .filter(command -> !ClientArchive.isRunning()
                        || !ClientArchive.lacks(
                                command.getAnnotation(Command.class).name()))
                .toList();
    }

    /** All commands. */
    static CommandLine commandLine() {
        return commandLine(all());
    }

    private static CommandLine commandLine(List<Class<?>> subcommands) {
        CommandLine commands = new CommandLine(new Main());
        commands.getCommandSpec().version("troupe " + TroupeVersion.TEXT);
        subcommands.forEach(commands::addSubcommand);
        addHelp(commands);
        CommandLine kubectl = commands.getSubcommands().get("kubectl");
        if (kubectl != null) {
            kubectl.setStopAtPositional(true); // all arguments from the first one on are kubectl's
        }
        if (subcommands.equals(List.of(AtCommand.class))) {
            commands.setExpandAtFiles(false); // @FILE is an argument of the command that it runs
        }
        return commands.setUnmatchedOptionsArePositionalParams(false)
                .setExecutionExceptionHandler((failure, command, parsed) -> failed(failure, command.getErr()));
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

    @Override
    public void run() {
        CommandLine commands = commandLine();
        commands.usage(commands.getOut());
    }
}
