package dev.troupe.benchmarks.peer;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The client h2load in a node's network namespace, for one server.
 *
 * @param node a process in the namespace
 * @param host the name that the requests ask for
 */
public record H2Load(long node, String host, String address, int httpPort, int httpsPort) {
    private static final Pattern RATE = Pattern.compile("finished in \\S+ ([0-9.]+) req/s");
    private static final int STREAMS_PER_CONNECTION = 4;

    /** How the callers reach the server. */
    public enum Protocol {
        /** Each caller keeps a connection of HTTP/1.1. */
        PLAIN,
        /** The same with TLS. */
        TLS,
        /** Four callers share a connection of HTTP/2 with TLS. */
        HTTP2,
        /** Each request has a connection of its own, with a full TLS handshake. */
        HANDSHAKE
    }

    /**
     * Sends requests, and returns how many were answered in a second.
     *
     * @throws IOException if one of them has failed
     */
    public double run(Protocol protocol, int requests, int callers) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of("nsenter", "--target=" + node, "--net", "h2load"));
        command.addAll(
                switch (protocol) {
                    case PLAIN, TLS -> List.of("--h1", "--clients=" + callers);
                    case HANDSHAKE -> List.of("--h1", "--clients=" + callers, "--header=Connection: close");
                    case HTTP2 ->
                        List.of(
                                "--clients=" + Math.ceilDiv(callers, STREAMS_PER_CONNECTION),
                                "--max-concurrent-streams=" + STREAMS_PER_CONNECTION);
                });
        boolean plain = protocol == Protocol.PLAIN;
        command.addAll(List.of(
                "--requests=" + requests,
                "--connection-inactivity-timeout=60",
                "--connect-to=" + address + ':' + (plain ? httpPort : httpsPort),
                (plain ? "http://" : "https://") + host + '/'));
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        Matcher rate = RATE.matcher(output);
        if (process.waitFor() != 0 || !rate.find() || !output.contains("status codes: " + requests + " 2xx")) {
            throw new IOException("h2load has failed: " + output);
        }
        return Double.parseDouble(rate.group(1));
    }
}
