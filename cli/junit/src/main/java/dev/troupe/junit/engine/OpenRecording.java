package dev.troupe.junit.engine;

import java.io.IOException;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** {@code java -jar troupe-junit.jar ENGINE IMAGE FILE [ARGUMENT…]} runs {@code troupe open FILE [ARGUMENT…]} in a container. */
public final class OpenRecording {
    private static final int USAGE_ERROR = 2;

    private OpenRecording() {}

    public static void main(String[] arguments) throws InterruptedException {
        if (arguments.length < 3) {
            System.err.println("Usage: java -jar troupe-junit.jar ENGINE IMAGE RECORDING [-- troupe COMMAND]");
            System.exit(USAGE_ERROR);
        }
        List<String> rest = List.of(arguments).subList(3, arguments.length);
        try {
            System.exit(open(ContainerEngine.find(arguments[0]), arguments[1], Path.of(arguments[2]), rest));
        } catch (IOException e) {
            System.err.println("troupe: cannot open " + arguments[2] + ": " + Reasons.of(e));
            System.exit(1);
        }
    }

    private static int open(ContainerEngine engine, String image, Path file, List<String> rest)
            throws IOException, InterruptedException {
        if (!Files.isRegularFile(file)) {
            throw new IOException("there is no such file");
        }
        try (TroupeContainer container = new TroupeContainer(engine, image, TroupeContainer.Rights.SIMULATED);
                ServerSocketChannel page = Sockets.listen(0)) {
            String copy = "/var/tmp/" + file.getFileName();
            container.upload(file, copy);
            // The port is the same on both sides, because the link names it.
            int port = Sockets.port(page);
            Sockets.forward(page, container.tunnel(), Sockets.LOOPBACK, port);
            List<String> command =
                    new ArrayList<>(List.of("open", "--no-browser", "--in-container", "--port=" + port, copy));
            command.addAll(rest);
            try (TunnelConnection output = container.troupe("", command)) {
                output.transferTo(System.out);
            }
            return container.awaitEnd();
        }
    }
}
