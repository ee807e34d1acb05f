package dev.troupe.dns;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.controller.ReconcileLoop;
import dev.troupe.dns.plan.ServerBlocks;
import dev.troupe.protocol.controller.Controller;
import dev.troupe.protocol.network.PublishedDnsRules;
import dev.troupe.service.Omissions;
import dev.troupe.testkit.InMemoryCluster;
import dev.troupe.testkit.RecordedEvents;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.typed.ActorRef;
import org.assertj.core.api.AbstractStringAssert;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** From a ConfigMap to a node's server. */
class DnsRulesControllerTest {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final ServerBlocks.Site SITE = new ServerBlocks.Site("cluster.local", "10.96.0.10");
    private static final String CORP = "corp {\n  forward . 192.0.2.1\n}\n";
    private static final String LAB = "lab {\n  forward . 192.0.2.2\n}\n";

    @TempDir
    private Path directory;

    private final ActorTestKit testKit = ActorTestKit.create();
    private final InMemoryCluster cluster = new InMemoryCluster(InstantSource.system());
    private final RecordedEvents events = new RecordedEvents();
    private final DnsConfigMaps sources = new DnsConfigMaps(() -> Optional.of(SITE), () -> cluster);

    @AfterEach
    void stop() {
        testKit.shutdownTestKit();
    }

    /** Its clock is ahead, so that no ConfigMap is new. */
    private ActorRef<ReconcileLoop.Message> controller() {
        InstantSource later = InstantSource.offset(InstantSource.system(), Duration.ofHours(1));
        return testKit.spawn(
                DnsRulesController.create(sources, new Controller.Context(cluster, cluster, events, later)));
    }

    private ClusterDns node() {
        ClusterDns dns = new ClusterDns(SITE);
        testKit.spawn(RulesFollower.create(dns, cluster, new Omissions("node-1", cluster, events)));
        return dns;
    }

    private static ObjectNode map(String name, String key, String text) {
        ObjectNode map = Json.object().put("apiVersion", "v1").put("kind", "ConfigMap");
        map.putObject("metadata").put("namespace", "kube-system").put("name", name);
        map.putObject("data").put(key, text);
        return map;
    }

    private AbstractStringAssert<?> rulesOf(ClusterDns node) throws IOException {
        node.save(directory.resolve("names.zone"));
        return assertThat(Files.readString(directory.resolve(ServerBlocks.KEY)));
    }

    private void expect(ClusterDns node, String text) {
        await().atMost(TIMEOUT).untilAsserted(() -> rulesOf(node).isEqualTo(text));
    }

    @Test
    void aBrokenTextKeepsTheLastGoodOneAlsoOverRestarts() {
        ActorRef<ReconcileLoop.Message> first = controller();
        ClusterDns node = node();
        ResourceKey key =
                cluster.create(map("coredns-custom", "a.server", CORP)).key();
        expect(node, CORP);

        testKit.stop(first, TIMEOUT);
        cluster.edit(key, map -> map.withObject("/data").put("a.server", "\nlab {"));
        controller();
        String message = "ConfigMap coredns-custom, key a.server, line 2: the { is never closed;"
                + " DNS keeps its last good configuration";
        await().atMost(TIMEOUT)
                .until(() -> events.messages("InvalidConfiguration").contains(message));
        assertThat(sources.warnings(cluster.existing(key).tree())).containsExactly(message);
        expect(node(), CORP);

        cluster.edit(key, map -> map.withObject("/data").put("a.server", LAB).put("b.txt", ""));
        expect(node, LAB);
        assertThat(events.messages("DirectiveIgnored"))
                .singleElement()
                .asString()
                .contains("key b.txt");
        cluster.remove(key);
        expect(node, "");
    }

    @Test
    void theConfigMapOfACoreDnsInPodsIsLeftAlone() {
        ObjectNode foreign = map("coredns", "Corefile", CORP + "other:54 { whoami }");
        assertThat(sources.warnings(foreign)).hasSize(1);
        assertThat(new DnsConfigMaps(Optional::empty, () -> cluster).warnings(foreign))
                .isEmpty();
        cluster.put((ObjectNode) Json.read("""
            {"apiVersion": "apps/v1", "kind": "Deployment", "metadata": {"namespace": "kube-system", "name": "dns"},
             "spec": {"replicas": 0, "template": {"spec": {"volumes": [{"name": "c", "configMap": {"name": "coredns"}}]}}}}
            """));
        assertThat(sources.warnings(foreign)).isEmpty();
        ResourceKey key = cluster.create(foreign).key();
        cluster.create(map("coredns-custom", "a.server", LAB));
        controller();
        ClusterDns node = node();
        expect(node, LAB);
        assertThat(cluster.committed(key.resource()))
                .filteredOn(map -> map.key().equals(PublishedDnsRules.KEY))
                .hasSize(1);
        assertThat(events.all()).isEmpty();

        cluster.edit(key, map -> map.withObject("/metadata/annotations").put(DnsConfigMaps.ANNOTATION, "true"));
        expect(node, CORP + LAB);
    }

    @Test
    void readsFilesAsEditorsSaveThem() {
        ObjectNode map = map("coredns-custom", "a.server", '\ufeff' + CORP);
        for (Charset charset :
                List.of(StandardCharsets.ISO_8859_1, StandardCharsets.UTF_16, StandardCharsets.UTF_16LE)) {
            map.putObject("binaryData").put("b.server", ("# Büro\r\n" + LAB).getBytes(charset));
            assertThat(sources.read(Map.of("coredns-custom", map)).text()).isEqualTo(CORP + LAB);
        }
    }

    @Test
    void followsTheNodesWithoutTheFileOfK3s() {
        assertThat(sources.warnings(map("coredns", "Corefile", ". { hosts /etc/coredns/NodeHosts { fallthrough } }")))
                .isEmpty();
        ClusterDns node = node();
        Callable<String> names = () -> {
            node.save(directory.resolve("names.zone"));
            return Files.readString(directory.resolve(NodeNames.FILE));
        };
        ResourceKey key = cluster.put((ObjectNode) Json.read("""
            {"apiVersion": "v1", "kind": "Node", "metadata": {"name": "node-2"},
             "status": {"addresses": [{"type": "InternalIP", "address": "192.0.2.2"}]}}""")).key();
        await().atMost(TIMEOUT).until(names, "node-2 192.0.2.2\n"::equals);
        cluster.remove(key);
        await().atMost(TIMEOUT).until(names, String::isEmpty);
    }
}
