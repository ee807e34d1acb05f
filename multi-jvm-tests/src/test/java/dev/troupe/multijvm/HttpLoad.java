package dev.troupe.multijvm;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** {@code wrk}, which sends HTTP requests to a Service, each on a new connection. */
public final class HttpLoad implements AutoCloseable {
    /** Longer than any test puts a load on a Service. */
    private static final int SECONDS = 1200;

    /** wrk counts a response that comes later as an error. Its default, 2 s, measures only how busy the machine is. */
    private static final String SLOWEST_RESPONSE = "--timeout=10s";

    /**
     * Pages of a server that refuses connections as soon as it is stopped, and finishes those that it has accepted. As a
     * container's first process, httpd would ignore SIGTERM.
     */
    private static final String PAGES = """
            apiVersion: apps/v1
            kind: Deployment
            metadata: {name: pages}
            spec:
              replicas: 3
              strategy: {rollingUpdate: {maxSurge: 1, maxUnavailable: 0}}
              selector: {matchLabels: {app: pages}}
              template:
                metadata: {labels: {app: pages}}
                spec:
                  containers:
                  - name: main
                    image: nginx:1.14.2
                    command: [sh, -c]
                    args:
                    - |
                      trap 'kill $!; while pidof httpd; do sleep 0.1; done; exit 0' TERM
                      httpd -f -p 80 -h /var/www &
                      wait
                      exit 1
                    readinessProbe: {tcpSocket: {port: 80}, periodSeconds: 1}
            ---
            apiVersion: v1
            kind: Service
            metadata: {name: pages}
            spec:
              type: NodePort
              selector: {app: pages}
              ports: [{port: 80}]
            """;

    private static final Pattern REQUESTS = Pattern.compile("(\\d+) requests in");

    private final Process wrk;

    private HttpLoad(Process wrk) {
        this.wrk = wrk;
    }

    /** Creates the Deployment and the Service {@code pages}; returns its URL on a node when it answers. */
    public static String deployPages(Kubectl kubectl, String node) {
        kubectl.apply(PAGES);
        kubectl.run("rollout", "status", "deployment/pages", "--timeout=150s");
        String url = "http://" + node + ":"
                + kubectl.run("get", "service", "pages", "-o", "jsonpath={.spec.ports[0].nodePort}") + "/";
        SeveralNodes.awaitTrue("the Service answers", () -> isAnswered(url));
        return url;
    }

    public static HttpLoad start(String url) throws IOException {
        return start(url, SECONDS);
    }

    private static HttpLoad start(String url, int seconds) throws IOException {
        return new HttpLoad(new ProcessBuilder(
                        "wrk", "-t1", "-c4", "-d" + seconds + "s", SLOWEST_RESPONSE, "-H", "Connection: close", url)
                .redirectErrorStream(true)
                .start());
    }

    private static boolean isAnswered(String url) throws IOException {
        try (HttpLoad second = start(url, 1)) {
            return second.output().matches("(?s).*\\d{2,} requests in.*");
        }
    }

    private String output() throws IOException {
        return new String(wrk.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }

    /** Ends the load, and checks that there was one and that every request got its response. */
    public void endWithoutFailure(String during) throws Exception {
        assertThat(wrk.isAlive()).as("there was a load until the end").isTrue();
        // It prints its results then.
        new ProcessBuilder("kill", "-INT", Long.toString(wrk.pid())).start().waitFor();
        String output = output();
        System.out.println(during + " under load: " + output.strip().replaceAll("\\s+", " "));
        assertThat(output).doesNotContain("Socket errors", "Non-2xx");
        Matcher requests = REQUESTS.matcher(output);
        assertThat(requests.find()).isTrue();
        assertThat(Integer.parseInt(requests.group(1))).isGreaterThan(100);
    }

    @Override
    public void close() {
        wrk.destroyForcibly();
    }
}
