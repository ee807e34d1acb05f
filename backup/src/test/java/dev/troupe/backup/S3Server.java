package dev.troupe.backup;

import static org.awaitility.Awaitility.await;

import dev.troupe.backup.store.BackupPlace;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/** S3Proxy, on the loopback interface. Each folder below its root is a bucket. */
final class S3Server implements AutoCloseable {
    private final Path root;
    private final int port;
    private final Path credentials;
    private Process process;

    S3Server(Path folder) throws IOException {
        this.root = Files.createDirectories(folder.resolve("buckets"));
        this.credentials = Files.writeString(folder.resolve("credentials"), keys("secret"));
        try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            this.port = free.getLocalPort();
        }
        Files.createDirectory(root.resolve("bucket"));
        this.process = launch();
    }

    private static String keys(String secret) {
        return "[default]\r\naws_access_key_id = troupe\r\naws_secret_access_key = " + secret + "\r\n";
    }

    private Process launch() throws IOException {
        Path settings = Files.writeString(root.resolveSibling("s3.properties"), """
            s3proxy.endpoint=http://127.0.0.1:%d
            s3proxy.authorization=aws-v4
            s3proxy.identity=troupe
            s3proxy.credential=secret
            jclouds.provider=filesystem-nio2
            jclouds.filesystem.basedir=%s
            """.formatted(port, root));
        Process started = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:+UseSerialGC",
                        "-XX:TieredStopAtLevel=1",
                        "-jar",
                        Path.of("target", "s3-server.jar").toString(),
                        "--properties",
                        settings.toString())
                .redirectErrorStream(true)
                .redirectOutput(root.resolveSibling("s3.log").toFile())
                .start();
        await("the S3 server listens")
                .atMost(Duration.ofMinutes(2))
                .ignoreExceptions()
                .until(() -> {
                    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
                        return socket.isConnected();
                    }
                });
        return started;
    }

    BackupPlace place(String bucket) {
        return new BackupPlace(
                "s3://" + bucket + "/some/prefix?endpoint=http://127.0.0.1:" + port, Optional.of(credentials));
    }

    /** Changes the key that clients send. */
    void useSecret(String secret) throws IOException {
        Files.writeString(credentials, keys(secret));
    }

    void start() throws IOException {
        process = launch();
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
