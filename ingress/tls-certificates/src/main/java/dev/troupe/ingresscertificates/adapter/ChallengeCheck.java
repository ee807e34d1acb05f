package dev.troupe.ingresscertificates.adapter;

import dev.troupe.api.Failures;
import dev.troupe.protocol.log.FailureLog;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.slf4j.LoggerFactory;

/**
 * Asks the nodes' proxies for challenges, as the ACME server will. It gives up on a node without failing the order,
 * because that server may never connect to this node.
 *
 * @param closedTimeout for a port that has never accepted a connection: its proxy still starts, is disabled, or is behind a firewall
 * @param timeout for a port that gives other answers: its node lags, or another program has the port
 */
public record ChallengeCheck(List<InetSocketAddress> proxies, Duration closedTimeout, Duration timeout) {
    private static final FailureLog FAILURES = new FailureLog(LoggerFactory.getLogger(ChallengeCheck.class), "acme");
    private static final Duration PAUSE = Duration.ofMillis(500);
    private static final int SOCKET_TIMEOUT_MILLIS = 5000;
    private static final int MAX_RESPONSE_BYTES = 4096;

    /** With timeouts that leave most of {@link AcmeClient#TIMEOUT} to the order. */
    public ChallengeCheck(List<InetSocketAddress> proxies) {
        this(proxies, Duration.ofSeconds(30), Duration.ofSeconds(90));
    }

    /** Blocks until each proxy gives the answers of {@link AcmeClient.Publisher#publish}, or its time is up. */
    public void await(Map<String, String> answers) throws InterruptedException {
        Map<InetSocketAddress, String> problems = new ConcurrentHashMap<>();
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            List<Callable<Boolean>> polls = proxies.stream()
                    .<Callable<Boolean>>map(proxy -> () -> poll(proxy, answers, problems))
                    .toList();
            threads.invokeAll(polls, timeout.toMillis(), TimeUnit.MILLISECONDS);
        }
        problems.forEach((proxy, why) -> FAILURES.warn("confirm a challenge at", proxy, why));
    }

    private boolean poll(InetSocketAddress proxy, Map<String, String> answers, Map<InetSocketAddress, String> problems)
            throws InterruptedException {
        long begunNanos = System.nanoTime();
        boolean connected = false;
        for (Map.Entry<String, String> answer : answers.entrySet()) {
            while (true) {
                problems.put(proxy, "it does not give the answer");
                try (Socket socket = new Socket(Proxy.NO_PROXY)) {
                    socket.connect(proxy, SOCKET_TIMEOUT_MILLIS);
                    connected = true;
                    if (knows(socket, answer.getKey(), answer.getValue())) {
                        break;
                    }
                } catch (IOException e) {
                    problems.put(proxy, Thread.currentThread().isInterrupted() ? "Timed out" : Failures.text(e));
                }
                if (!connected && System.nanoTime() - begunNanos >= closedTimeout.toNanos()) {
                    return false;
                }
                Thread.sleep(PAUSE);
            }
        }
        problems.remove(proxy);
        return true;
    }

    /** The JDK's HTTP client does not let its caller choose the header {@code Host}. */
    private static boolean knows(Socket socket, String token, String hostAndAnswer) throws IOException {
        String[] parts = hostAndAnswer.split(" ", 2);
        String request = "GET /.well-known/acme-challenge/" + token + " HTTP/1.0\r\nHost: " + parts[0] + "\r\n\r\n";
        socket.setSoTimeout(SOCKET_TIMEOUT_MILLIS);
        socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
        byte[] response = socket.getInputStream().readNBytes(MAX_RESPONSE_BYTES);
        return new String(response, StandardCharsets.US_ASCII).endsWith("\r\n\r\n" + parts[1]);
    }
}
