package dev.troupe.apicommands.command;

import dev.troupe.api.Failures;
import dev.troupe.api.codec.TextFile;
import dev.troupe.apicommands.access.ClusterDirectory;
import dev.troupe.apicommands.access.NodeDirectories;
import dev.troupe.apicommands.access.NodeImages;
import dev.troupe.host.terminal.TerminalStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code troupe image}. */
@Command(
        name = "image",
        description = "Manages the images on the nodes.",
        subcommands = {ImageCommand.Load.class})
public final class ImageCommand implements Callable<Integer> {
    private static final int USAGE = 2;

    @Override
    public Integer call() {
        System.err.println("troupe image load FILE…\ntroupe image make FILE NAME…");
        return USAGE;
    }

    /** {@code troupe image load}. */
    @Command(
            name = "load",
            description = {
                "Imports image archives (OCI or Docker), so that pods need no registry for them.",
                "A local cluster gets them on every node; a machine that is a node, only on this node."
            })
    public static final class Load implements Callable<Integer> {
        @Mixin
        private ClusterOptions selected = new ClusterOptions();

        @Mixin
        private LayoutOptions machine = new LayoutOptions();

        @Option(names = "--all", description = "On every node of a cluster of machines, through its API.")
        private boolean all;

        @Parameters(paramLabel = "FILE", arity = "1..*")
        private List<Path> files = List.of();

        @Override
        public Integer call() throws IOException {
            for (Path file : files) {
                TextFile.requireContent(file);
            }
            NodeDirectories layout = machine.layout();
            Optional<ClusterDirectory> local = selected.local(layout);
            if (local.isEmpty()
                    && (all || selected.namesKubeconfig() || ThisMachine.find().isEmpty())) {
                return toAllNodes(layout);
            }
            for (Path file : files) {
                ThisMachine.get()
                        .loadImages(local.orElse(selected.directory()), layout, file)
                        .forEach(TerminalStream.messages(System.out));
            }
            return 0;
        }

        /** Continues after a node that fails, so that the other nodes still get their images. */
        private int toAllNodes(NodeDirectories layout) throws IOException {
            int failures = 0;
            try (NodeImages nodes = NodeImages.of(selected.search(layout).find().credentials())) {
                for (Path file : files) {
                    for (String node : nodes.names()) {
                        try {
                            nodes.load(node, file).forEach(name -> System.out.printf("%s: %s%n", node, name));
                        } catch (IOException e) {
                            System.err.printf("%s: %s%n", node, Failures.text(e));
                            failures++;
                        }
                    }
                }
            }
            return failures == 0 ? 0 : 1;
        }
    }
}
