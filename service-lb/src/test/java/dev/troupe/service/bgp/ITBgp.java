package dev.troupe.service.bgp;

import static dev.troupe.service.bgp.BgpCluster.V4;
import static dev.troupe.service.bgp.BgpCluster.V6;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.service.adapter.NftCommand;
import dev.troupe.service.bgp.adapter.BirdProcess;
import dev.troupe.testkit.InNamespace;
import java.io.IOException;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.typed.ActorRef;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Speakers with BIRD in namespaces, and GoBGP as their router. {@code -Dtroupe.bird=FOLDER} tries another BIRD. */
class ITBgp {
    private static final Path PROGRAMS = Path.of(System.getProperty("troupe.bird", "/usr/sbin"));
    private static final String PASSWORD = "se#cr;et }$";
    private static final String NEIGHBOUR = """
        [[neighbors]]
        [neighbors.config]
        neighbor-address = "%s"
        peer-as = 4200000000
        auth-password = "%s"
        [neighbors.transport.config]
        passive-mode = true
        [[neighbors.afi-safis]]
        [neighbors.afi-safis.config]
        afi-safi-name = "ipv4-unicast"
        [[neighbors.afi-safis]]
        [neighbors.afi-safis.config]
        afi-safi-name = "ipv6-unicast"
        """;

    private final Site site = new Site();
    private final BgpCluster cluster = new BgpCluster();
    private final ActorTestKit actors = ActorTestKit.create();
    private final List<Process> routers = new ArrayList<>();
    private volatile boolean cutOff;

    @TempDir
    private Path directory;

    @AfterEach
    void end() throws Exception {
        actors.shutdownTestKit();
        for (Process router : routers) {
            router.destroyForcibly().waitFor();
        }
        bird(1).stop();
        bird(2).stop();
        site.close();
    }

    private BirdProcess bird(int node) {
        return new BirdProcess(directory.resolve("n" + node), List.of(PROGRAMS), Duration.ofSeconds(1));
    }

    private ActorRef<BgpStarter.Event> startJvm(int node) {
        Executor blocking = task -> Thread.ofVirtual().start(() -> new InNamespace(site.namespace(node)).execute(task));
        return actors.spawn(BgpStarter.create(new BgpSpeaker.Parts(
                "node-" + node,
                bird(node),
                new NftCommand(),
                cluster.objects,
                cluster.objects,
                () -> !cutOff,
                () -> false,
                InstantSource.system(),
                Duration.ofMillis(100),
                blocking)));
    }

    private void startRouter(String... command) throws IOException {
        List<String> all = new ArrayList<>(List.of("ip", "netns", "exec", site.namespace(Site.ROUTER)));
        all.addAll(List.of(command));
        routers.add(new ProcessBuilder(all)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("router.log").toFile())
                .start());
    }

    private void startGobgp(String password, String... neighbours) throws IOException {
        StringBuilder config = new StringBuilder("[global.config]\nas = 65000\nrouter-id = \"10.0.0.9\"\n");
        List.of(neighbours).forEach(address -> config.append(NEIGHBOUR.formatted(address, password)));
        Files.writeString(directory.resolve("router.toml"), config);
        startRouter("gobgpd", "-f", "router.toml", "--api-hosts", "127.0.0.1:50051", "--pprof-disable");
    }

    /** The next hop of each of the router's paths, and the length of its AS path. */
    private List<String> paths(String address) {
        boolean v4 = address.equals(V4);
        JsonNode table = Json.read(site.run(Site.ROUTER, "gobgp -j global rib -a " + (v4 ? "ipv4" : "ipv6")));
        return table.path(address + (v4 ? "/32" : "/128"))
                .valueStream()
                .map(path -> path.findPath("nexthop").asText() + " "
                        + path.findPath("asns").size())
                .sorted()
                .toList();
    }

    private void awaitPaths(String address, String... expected) {
        await().ignoreExceptions()
                .untilAsserted(() -> assertThat(paths(address)).containsExactly(expected));
    }

    private void awaitReason(int node, String peer, String reason) {
        await().untilAsserted(() -> assertThat(cluster.condition(node, peer).reason())
                .as(cluster.condition(node, peer).message())
                .isEqualTo(reason));
    }

    @Test
    void theRouterHasAPathThroughEachNodeThatCanServe() throws IOException {
        startGobgp(PASSWORD, "10.0.0.1", "10.0.0.2");
        cluster.secret("router", PASSWORD);
        String name = "r-" + "x".repeat(61);
        // The session must last, also if the router gets no processor for some seconds.
        ResourceKey peer = cluster.peer(name, "{\"passwordSecretName\": \"router\", \"holdTimeSeconds\": 90}");
        ActorRef<BgpStarter.Event> first = startJvm(1);
        startJvm(2);
        awaitPaths(V4, "10.0.0.1 1", "10.0.0.2 1");
        awaitPaths(V6, "fd00::1 1", "fd00::2 1");
        awaitReason(1, name, "Established");
        String session = site.run(1, "ss -tnH state established | awk '{ print $3 }'");

        site.run(Site.ROUTER, "gobgp global rib add 198.51.100.0/24; ip route add " + V4 + " via 10.0.0.1");
        site.run(1, "echo 1 >/proc/sys/net/ipv4/ip_forward; ip route add default via 10.0.0.9");
        assertThat(site.run(Site.ROUTER, "timeout 60 bash -c ': </dev/tcp/" + V4 + "/22' 2>&1 || true"))
                .contains("refused");

        cluster.objects.edit(
                BgpCluster.node(1), node -> node.withObject("/spec").put("unschedulable", true));
        awaitPaths(V4, "10.0.0.2 1");
        cluster.objects.edit(
                BgpCluster.node(1), node -> node.withObject("/spec").put("unschedulable", false));
        awaitPaths(V4, "10.0.0.1 1", "10.0.0.2 1");

        actors.stop(first);
        awaitPaths(V4, "10.0.0.1 4", "10.0.0.2 1");
        startJvm(1);
        awaitPaths(V6, "fd00::1 1", "fd00::2 1");
        assertThat(site.run(1, "ss -tnH state established | awk '{ print $3 }'"))
                .isNotBlank()
                .isEqualTo(session);
        assertThat(site.run(1, "ip route; birdc -s " + directory + "/n1/bgp/bird.ctl show route"))
                .contains(V4)
                .doesNotContain("198.51.100");

        cluster.objects.delete(peer);
        awaitPaths(V4);
        await().until(() -> !cluster.condition(1, name).exists() && !bird(1).wasStarted());
        assertThat(site.run(1, "nft list tables; ss -tulnH")).isBlank();
    }

    @Test
    void theRouterLosesASilentNodeAfterAHoldTimeOfThreeSeconds() throws IOException {
        startGobgp("", "10.0.0.1", "10.0.0.2");
        cluster.peer("router", "{}");
        startJvm(1);
        startJvm(2);
        awaitPaths(V4, "10.0.0.1 1", "10.0.0.2 1");
        await().ignoreExceptions()
                .untilAsserted(() -> assertThat(site.run(Site.ROUTER, "gobgp neighbor 10.0.0.2"))
                        .contains("ESTABLISHED", "Hold time is 3,"));

        site.silence(2);

        await().untilAsserted(() -> assertThat(directory.resolve("router.log"))
                .content()
                .containsPattern("10\\.0\\.0\\.2.*hold timer expired"));
        awaitPaths(V4, "10.0.0.1 1");
        awaitReason(2, "router", "PeerUnreachable");
    }

    @Test
    void conditionsNameTheCauses() throws Exception {
        startGobgp("", "10.0.0.1", "fd00::2");
        CompletableFuture<ServerSocket> taken =
                CompletableFuture.supplyAsync(listener(), new InNamespace(site.namespace(1)));
        cluster.peer("wrong", "{\"peerASN\": 65009, \"nodeSelector\": {\"matchLabels\": {\"rack\": \"r1\"}}}");
        cluster.peer("far", "{\"address\": \"10.9.9.9\"}");
        cluster.peer("six", """
            {"address": "fd00::9", "multihop": true, "nodeSelector": {"matchLabels": {"rack": "r2"}}}""");
        cutOff = true;
        startJvm(1);
        startJvm(2);
        awaitReason(1, "wrong", "PortInUse");
        taken.get().close();
        awaitReason(1, "wrong", "WrongAS");
        assertThat(cluster.condition(1, "wrong").message())
                .isEqualTo("10.0.0.9 port 179 is not in AS 65009 (spec.peerASN)");
        assertThat(cluster.condition(1, "far").message()).contains("spec.multihop");
        awaitPaths(V4, "10.0.0.2 4");
        awaitPaths(V6, "fd00::2 4");
        assertThat(cluster.condition(2, "wrong").exists()).isFalse();
    }

    private static Supplier<ServerSocket> listener() {
        return () -> {
            try {
                return new ServerSocket(179);
            } catch (IOException e) {
                throw new AssertionError(e);
            }
        };
    }

    @Test
    void aBirdThatEndsIsStartedAgain() throws IOException {
        cluster.peer("router", "{}");
        startJvm(1);
        Path pidFile = directory.resolve("n1/bgp/bird.pid");
        await().until(() -> cluster.condition(1, "router").exists());
        String pid = Files.readString(pidFile);
        ProcessHandle.of(Long.parseLong(pid.strip())).orElseThrow().destroyForcibly();
        await().until(() -> !Files.readString(pidFile).equals(pid));
        await().ignoreExceptions()
                .until(() -> site.run(1, "birdc -s " + directory + "/n1/bgp/bird.ctl show route")
                        .contains(V4));
    }

    /** GoBGP has no BFD. The hold time is too long to be the cause. */
    @Test
    void bfdEndsTheSessionOfADeadNode() throws IOException {
        Files.writeString(directory.resolve("router.conf"), """
            router id 10.0.0.9;
            protocol device { }
            protocol bfd { }
            protocol bgp node { local as 65000; neighbor 10.0.0.1 as 65000; direct; passive; bfd;
                                ipv4 { import all; export none; }; }
            """);
        startRouter("bird", "-f", "-c", "router.conf", "-s", "router.ctl");
        cluster.peer("router", "{\"localASN\": 65000, \"holdTimeSeconds\": 240}");
        startJvm(1);
        String birdc = "birdc -s " + directory + "/router.ctl ";
        await().ignoreExceptions()
                .until(() -> site.run(Site.ROUTER, birdc + "show route").contains(V4));
        await().until(() -> site.run(Site.ROUTER, birdc + "show bfd sessions").matches("(?s).* Up .* 0\\.900\\s*"));
        awaitReason(1, "router", "FamilyMissing");
        site.silence(1);
        await().until(() -> !site.run(Site.ROUTER, birdc + "show route").contains(V4));
    }
}
