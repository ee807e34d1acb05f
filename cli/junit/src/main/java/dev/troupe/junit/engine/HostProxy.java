package dev.troupe.junit.engine;

import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/**
 * {@code HostProxy ENGINE IMAGE DIR OPTION…} takes the place of {@code troupe test-host DIR OPTION…}, and runs that command in a container.
 * It is a process of its own, so that forked JVMs share it, and the cluster can be reached while a test stands at a breakpoint.
 */
public final class HostProxy {
    /** Differs between containers, because a cluster's path gives its control groups their names, and containers may share those. */
    private static final String RUN =
            "/var/tmp/run-" + UUID.randomUUID().toString().substring(0, 8);

    private static final String KEEP_ENTRY = RUN + ".kept";
    private static final long POLL_MILLIS = 500;

    private final TroupeContainer container;
    private final RequestTranslator translator;

    private HostProxy(TroupeContainer container, Path directory) {
        this.container = container;
        this.translator = new RequestTranslator(container, RUN + "/host/socket", directory.resolve("host"));
    }

    public static void main(String[] arguments) throws IOException, InterruptedException {
        Path directory = Path.of(arguments[2]);
        List<String> options = List.of(arguments).subList(3, arguments.length);
        ContainerEngine engine = new ContainerEngine(Path.of(arguments[0]));
        TroupeContainer container = new TroupeContainer(engine, arguments[1], rights(options));
        Runtime.getRuntime().addShutdownHook(new Thread(() -> remove(container, directory)));
        try {
            new HostProxy(container, directory).serve(directory, options);
        } catch (IOException e) {
            // The engine has printed why it cannot run the container.
            System.err.println(Reasons.of(e));
        }
    }

    private static TroupeContainer.Rights rights(List<String> options) {
        if (!options.contains("--containers")) {
            return TroupeContainer.Rights.SIMULATED;
        }
        return options.contains("--isolated")
                ? TroupeContainer.Rights.ISOLATED_CONTAINERS
                : TroupeContainer.Rights.REAL_CONTAINERS;
    }

    private void serve(Path directory, List<String> options) throws IOException, InterruptedException {
        container.createDirectory(RUN + "/host");
        List<String> command = new ArrayList<>(List.of("test-host", RUN));
        for (String option : options) {
            command.add(translated(option));
        }
        String javaOptions = System.getenv().getOrDefault("JAVA_TOOL_OPTIONS", "");
        if (!options.contains("--containers")) {
            javaOptions += " -Dtroupe.webhook-proxy-port=" + ContainerAgent.PROXY_PORT;
        }
        try (ServerSocketChannel listener = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
                TunnelConnection host = container.troupe(javaOptions, command)) {
            listener.bind(UnixDomainSocketAddress.of(directory.resolve("host/socket")));
            Sockets.serve(listener, translator::answer);
            host.transferTo(System.out);
            translator.awaitAnswers();
        }
    }

    private String translated(String option) throws IOException {
        String name = option.substring(0, option.indexOf('=') + 1);
        String value = option.substring(name.length());
        return switch (name) {
            case "--home=" -> name + TroupeContainer.CACHE;
            case "--starter=", "--build=" -> name + translator.standIn(value);
            case "--keep-entry=" -> name + mirrored(Path.of(value));
            default -> option;
        };
    }

    /** A kept host ends when its entry is deleted. */
    private String mirrored(Path entry) throws IOException {
        container.upload(entry, KEEP_ENTRY);
        Runtime.getRuntime().addShutdownHook(new Thread(() -> Trees.deleteIfPossible(entry)));
        Daemons.start("the watch of " + entry, () -> {
            while (Files.exists(entry)) {
                Thread.sleep(POLL_MILLIS);
            }
            container.delete(KEEP_ENTRY);
        });
        return KEEP_ENTRY;
    }

    private static void remove(TroupeContainer container, Path directory) {
        container.close();
        Trees.deleteIfPossible(directory);
    }
}
