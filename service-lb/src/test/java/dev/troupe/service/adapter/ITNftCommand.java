package dev.troupe.service.adapter;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.IpFamily;
import dev.troupe.api.IpNetwork;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.protocol.network.HostPorts.Forwarding;
import dev.troupe.protocol.network.HostPorts.HostPort;
import dev.troupe.service.NftablesProxier;
import dev.troupe.service.plan.MasqueradeConfig;
import dev.troupe.service.plan.NftablesScript;
import dev.troupe.service.policy.plan.Policy;
import dev.troupe.service.policy.plan.PolicyPlan;
import dev.troupe.testkit.HostProgram;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Real packets between three network namespaces: a pod, its node, and an outside host. */
class ITNftCommand {
    private final String suffix = Long.toString(ProcessHandle.current().pid());
    private final String pod = "pod-" + suffix;
    private final String node = "node-" + suffix;
    private final String outside = "out-" + suffix;
    private final List<Process> servers = new ArrayList<>();
    private NftablesProxier packets;

    @TempDir
    private Path pages;

    @BeforeEach
    void connect() throws Exception {
        for (String namespace : List.of(pod, node, outside)) {
            HostProgram.run("ip", "netns", "add", namespace);
            HostProgram.run("ip", "-n", namespace, "link", "set", "lo", "up");
        }
        link(pod, "eth0", "10.99.1.2/24", node, "pods0", "10.99.1.1/24");
        link(outside, "eth0", "192.0.2.2/24", node, "up0", "192.0.2.1/24");
        HostProgram.run("ip", "-n", pod, "route", "add", "default", "via", "10.99.1.1");
        HostProgram.run("ip", "netns", "exec", node, "sysctl", "-qw", "net.ipv4.ip_forward=1");
        packets = new NftablesProxier(
                new MasqueradeConfig(IpNetwork.parse("10.99.1.0/24"), List.of(IpNetwork.parse("10.99.0.0/16"))),
                new NftCommand(List.of("ip", "netns", "exec", node)),
                new ConntrackCommand(IpFamily.V4, List.of("ip", "netns", "exec", node, "conntrack")),
                () -> HostProgram.run(
                        "ip", "netns", "exec", node, "sysctl", "-qw", "net.ipv4.conf.pods0.route_localnet=1"));
        packets.replaceAll(List.of()).toCompletableFuture().join();
    }

    @AfterEach
    void takeAway() throws Exception {
        servers.forEach(Process::destroyForcibly);
        for (String namespace : List.of(pod, node, outside)) {
            HostProgram.run("ip", "netns", "delete", namespace);
        }
    }

    @Test
    void aHostPortOfTheLoopbackAddressIsForTheNodeAlone() throws Exception {
        serve(pod, "80");
        serve(pod, "81");
        serve(node, "127.0.0.1:9000");
        packets.publish(new Forwarding(
                        "web",
                        "10.99.1.2",
                        List.of(
                                new HostPort("tcp", "127.0.0.1", 8080, 80),
                                new HostPort("tcp", "192.0.2.1", 8080, 81),
                                new HostPort("tcp", "", 8081, 80))))
                .toCompletableFuture()
                .join();

        assertThat(ask(node, "127.0.0.1", 8080)).isEqualTo("10.99.1.1");
        assertThat(ask(node, "127.0.0.1", 8081)).isEqualTo("10.99.1.1");
        assertThat(ask(node, "127.0.0.1", 9000)).isEqualTo("127.0.0.1");
        assertThat(ask(outside, "192.0.2.1", 8080)).isEqualTo("192.0.2.2");
        packets.withdraw("web").toCompletableFuture().join();
        assertThat(ask(node, "127.0.0.1", 8080)).isEmpty();
    }

    /** Neighbours can send any packet. */
    @Test
    void nobodyElseReachesWhatIsBoundToTheLoopbackAddress() throws Exception {
        serve(pod, "80");
        serve(node, "127.0.0.1:9000");
        packets.publish(new Forwarding("web", "10.99.1.2", List.of(new HostPort("tcp", "127.0.0.1", 8080, 80))))
                .toCompletableFuture()
                .join();
        sendLoopbackTo(outside, "192.0.2.1");
        sendLoopbackTo(pod, "10.99.1.1");

        assertThat(ask(outside, "127.0.0.1", 8080)).isEmpty();
        assertThat(ask(outside, "127.0.0.1", 9000)).isEmpty();
        assertThat(ask(pod, "127.0.0.1", 8080)).isEmpty();
        assertThat(ask(pod, "127.0.0.1", 9000)).isEmpty();
        assertThat(ask(node, "127.0.0.1", 8080)).as("and yet").isEqualTo("10.99.1.1");
    }

    /** Removes a namespace's own 127.0.0.1 and sends packets for it to a neighbour. */
    private static void sendLoopbackTo(String namespace, String neighbour) {
        HostProgram.run("ip", "-n", namespace, "address", "delete", "127.0.0.1/8", "dev", "lo");
        HostProgram.run("ip", "netns", "exec", namespace, "sysctl", "-qw", "net.ipv4.conf.eth0.route_localnet=1");
        HostProgram.run("ip", "-n", namespace, "route", "add", "127.0.0.0/8", "via", neighbour, "dev", "eth0");
    }

    @Test
    void installingTwiceAndRemovingTwiceIsHarmless() throws Exception {
        packets.replaceAll(List.of()).toCompletableFuture().join();
        assertThat(HostProgram.run("ip", "netns", "exec", node, "nft", "list", "ruleset"))
                .containsOnlyOnce("hook postrouting");
        NftCommand nft = new NftCommand(List.of("ip", "netns", "exec", node));
        nft.apply(NftablesScript.remove(IpFamily.V4));
        nft.apply(NftablesScript.remove(IpFamily.V4));
        assertThat(HostProgram.run("ip", "netns", "exec", node, "nft", "list", "ruleset"))
                .isBlank();
    }

    @Test
    void aBadScriptChangesNothing() {
        NftCommand nft = new NftCommand(List.of("ip", "netns", "exec", node));

        assertThatThrownBy(() -> nft.apply("delete table ip troupe\nnonsense\n"))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("nonsense");
        assertThat(HostProgram.run("ip", "netns", "exec", node, "nft", "list", "ruleset"))
                .contains("hook postrouting");
    }

    /** A web server that answers each request with the client's address, at a port with an optional address before it. */
    private void serve(String namespace, String at) throws IOException {
        Path script = Files.createDirectories(pages.resolve("cgi-bin")).resolve("who");
        Files.writeString(script, "#!/bin/sh\nprintf 'Content-Type: text/plain\\n\\n%s' \"$REMOTE_ADDR\"\n");
        Files.setPosixFilePermissions(script, PosixFilePermissions.fromString("rwxr-xr-x"));
        servers.add(new ProcessBuilder(
                        "ip", "netns", "exec", namespace, "busybox", "httpd", "-f", "-p", at, "-h", pages.toString())
                .start());
        await().until(() -> HostProgram.run("ip", "netns", "exec", namespace, "busybox", "netstat", "-tln")
                .contains(":" + at.substring(at.indexOf(':') + 1) + " "));
    }

    /** The answer of the server there; empty if there is none. */
    private static String ask(String namespace, String address, int port) throws IOException {
        Process client = new ProcessBuilder(
                        "ip", "netns", "exec", namespace, "busybox", "nc", "-w", "3", address, Integer.toString(port))
                .start();
        client.getOutputStream().write("GET /cgi-bin/who HTTP/1.0\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
        client.getOutputStream().flush();
        String answer = new String(client.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return answer.substring(answer.lastIndexOf('\n') + 1).replaceFirst("^\\[.*:(.*)]$", "$1");
    }

    private static void link(
            String first,
            String firstName,
            String firstAddress,
            String second,
            String secondName,
            String secondAddress) {
        HostProgram.run(
                "ip",
                "-n",
                first,
                "link",
                "add",
                firstName,
                "type",
                "veth",
                "peer",
                "name",
                secondName,
                "netns",
                second);
        HostProgram.run("ip", "-n", first, "address", "add", firstAddress, "dev", firstName);
        HostProgram.run("ip", "-n", second, "address", "add", secondAddress, "dev", secondName);
        HostProgram.run("ip", "-n", first, "link", "set", firstName, "up");
        HostProgram.run("ip", "-n", second, "link", "set", secondName, "up");
    }

    @Test
    void aPolicyMayExceptHundredsOfNetworks() {
        ObjectNode policy = (ObjectNode) Json.read("""
            {"spec": {"policyTypes": ["Ingress"], "ingress": [{"from": [{"ipBlock": {"cidr": "10.0.0.0/8"}}]}]}}""");
        ArrayNode except = ((ObjectNode) policy.at("/spec/ingress/0/from/0/ipBlock")).putArray("except");
        IntStream.range(0, 200).forEach(i -> except.add("10.9." + i + ".0/24").add("10.9." + i + ".1/32"));
        String script =
                PolicyPlan.trial(List.of(Policy.of(new ResourceKey(Resources.NETWORK_POLICIES, "a", "b"), policy)));
        NftCommand nft = new NftCommand(List.of("ip", "netns", "exec", node));

        assertThat(nft.check(script)).isEmpty();
        assertThat(nft.check(script + "add rule ip troupe_policies missing accept\n"))
                .isPresent();
    }
}
