package dev.troupe.multijvm.failure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.troupe.cli.local.LocalNode;
import dev.troupe.multijvm.ClusterUnderTest;
import dev.troupe.multijvm.Kubectl;
import dev.troupe.multijvm.OwnCluster;
import dev.troupe.multijvm.SeveralNodes;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** What kubectl does when the node at the other end of its stream is away, slow or without power. */
@OwnCluster
@Timeout(value = 15, unit = TimeUnit.MINUTES)
class ITStreamsOfLostNode {
    /** Its port answers with a page that never ends. */
    private static final String POD = """
        apiVersion: v1
        kind: Pod
        metadata: {name: shop}
        spec:
          nodeSelector: {kubernetes.io/hostname: node-2}
          terminationGracePeriodSeconds: 1
          containers:
          - name: c
            image: busybox:1.37
            stdin: true
            readinessProbe: {tcpSocket: {port: 8080}, periodSeconds: 1}
            command:
            - sh
            - -c
            - |
              mkdir -p /www/cgi-bin
              printf '#!/bin/sh\\necho; echo begun; exec sleep 9000' >/www/cgi-bin/page
              chmod +x /www/cgi-bin/page
              httpd -p 8080 -h /www
              echo begun
              exec cat
        """;

    private static final String TYPED = "exec with input";
    private static final String STALLED = "exec whose input is not read";
    private static final Duration OUTAGE = Duration.ofSeconds(20);
    private static final Duration LONGER_THAN_THE_LIMIT = Duration.ofSeconds(75);

    private final Map<String, Process> streams = new LinkedHashMap<>();

    @AfterEach
    void endClients() {
        streams.values().forEach(Process::destroyForcibly);
    }

    @Test
    void streamsOutlastAnOutageAndASlowNodeButNotAPowerCut() throws IOException {
        try (ClusterUnderTest cluster = ClusterUnderTest.withWorkers(ClusterUnderTest.newDirectory(), 2, 1)
                .started()) {
            Kubectl kubectl = Kubectl.of(cluster.kubeconfig());
            kubectl.apply(POD);
            SeveralNodes.awaitTrue(
                    "the pod is ready",
                    () -> kubectl.attempt("", "wait", "--for=condition=Ready", "pod/shop")
                                    .exitCode()
                            == 0);
            open(kubectl);
            LocalNode node = cluster.node("node-2");

            node.partition();
            type("away");
            assertAllLast(OUTAGE);
            node.heal();
            node.pause();
            type("slow");
            assertAllLast(LONGER_THAN_THE_LIMIT);
            node.resume();
            assertThat(List.of(line(TYPED), line(TYPED))).containsExactly("away", "slow");

            node.kill();
            type("lost");
            assertAllFail();
        }
    }

    private void open(Kubectl kubectl) throws IOException {
        String[] echo = {"exec", "-i", "shop", "--", "sh", "-c", "echo begun; exec cat"};
        open(TYPED, kubectl, echo);
        open("exec with the pings of SPDY", kubectl.overSpdy(), echo);
        open(STALLED, kubectl.overSpdy(), "exec", "-i", "shop", "--", "sh", "-c", "echo begun; exec sleep 9000");
        open("logs", kubectl, "logs", "--follow", "shop");
        open("proxy", kubectl, "get", "--raw", "/api/v1/namespaces/default/pods/shop:8080/proxy/cgi-bin/page");
        open("port-forward", kubectl, "port-forward", "--address=127.0.0.1", "shop", ":8080");
        Process attach = kubectl.start("attach", "-i", "shop");
        streams.put("attach", attach);
        write(attach, "begun");
        assertThat(line("attach")).isEqualTo("begun");
        Process stalled = stream(STALLED);
        Thread.ofPlatform().daemon().start(() -> flood(stalled));
    }

    private void open(String name, Kubectl kubectl, String... arguments) throws IOException {
        streams.put(name, kubectl.start(arguments));
        assertThat(line(name)).as(name).containsAnyOf("begun", "Forwarding");
    }

    private Process stream(String name) {
        return Objects.requireNonNull(streams.get(name));
    }

    private String line(String name) throws IOException {
        return stream(name).inputReader(StandardCharsets.UTF_8).readLine();
    }

    private static void flood(Process process) {
        try (OutputStream input = process.getOutputStream()) {
            byte[] part = new byte[1 << 16];
            while (process.isAlive()) {
                input.write(part);
            }
        } catch (IOException ended) {
            // The test checks how it has ended.
        }
    }

    private void type(String line) throws IOException {
        write(stream(TYPED), line);
        write(stream("attach"), line);
    }

    private static void write(Process process, String line) throws IOException {
        process.getOutputStream().write((line + '\n').getBytes(StandardCharsets.UTF_8));
        process.getOutputStream().flush();
    }

    private List<String> running() {
        return streams.keySet().stream().filter(name -> stream(name).isAlive()).toList();
    }

    private void assertAllLast(Duration time) {
        await().during(time)
                .atMost(time.plusMinutes(1))
                .failFast(() -> assertThat(running()).containsExactlyElementsOf(streams.keySet()))
                .until(() -> true);
    }

    private void assertAllFail() throws IOException {
        await().atMost(Duration.ofMinutes(2))
                .untilAsserted(() -> assertThat(running()).isEmpty());
        for (String name : streams.keySet()) {
            String said = new String(stream(name).getErrorStream().readAllBytes(), StandardCharsets.UTF_8);
            assertThat(stream(name).exitValue()).as("%s: %s", name, said).isEqualTo(1);
            boolean isCommand = name.startsWith("exec") || name.equals("attach");
            assertThat(said).as(name).contains(isCommand ? "before the stream was complete" : "error");
        }
    }
}
