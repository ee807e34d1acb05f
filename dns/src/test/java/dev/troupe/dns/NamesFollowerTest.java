package dev.troupe.dns;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.service.Omissions;
import dev.troupe.testkit.Builders;
import dev.troupe.testkit.InMemoryCluster;
import dev.troupe.testkit.RecordedEvents;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.xbill.DNS.Type;

final class NamesFollowerTest {
    private final ActorTestKit testKit = ActorTestKit.create();
    private final InMemoryCluster cluster = new InMemoryCluster(InstantSource.system());
    private final ClusterDns dns = new ClusterDns("cluster.local");

    @AfterEach
    void stop() {
        testKit.shutdownTestKit();
    }

    private List<String> addresses(Path file) throws IOException {
        dns.save(file);
        return ZoneFile.read(file).stream()
                .filter(record -> record.getType() == Type.A
                        && record.getName().toString().equals("db.shop.svc.cluster.local."))
                .map(record -> record.rdataToString())
                .toList();
    }

    private void expect(Path directory, String... addresses) {
        Awaitility.await()
                .atMost(Duration.ofSeconds(30))
                .untilAsserted(
                        () -> assertThat(addresses(directory.resolve("zone"))).containsExactly(addresses));
    }

    @Test
    void namesFollowServicesAndTheirSlices(@TempDir Path directory) {
        StoredObject service = cluster.create((ObjectNode) Json.read("""
            {"apiVersion": "v1", "kind": "Service", "metadata": {"namespace": "shop", "name": "db"},
             "spec": {"clusterIP": "None"}}"""));
        testKit.spawn(NamesFollower.create(dns, cluster, new Omissions("node-1", cluster, (_, _, _, _, _, _) -> {})));
        ObjectNode slice = (ObjectNode) Json.read("""
            {"apiVersion": "discovery.k8s.io/v1", "kind": "EndpointSlice", "addressType": "IPv4",
             "metadata": {"namespace": "shop", "name": "db-1", "labels": {"kubernetes.io/service-name": "db"}},
             "endpoints": [{"addresses": ["10.244.1.2"]}]}""");
        StoredObject stored = cluster.create(slice.deepCopy());
        expect(directory, "10.244.1.2");
        assertThat(dns.completion()).succeedsWithin(Duration.ofSeconds(30));
        cluster.remove(stored.key());
        expect(directory);
        cluster.create(slice);
        expect(directory, "10.244.1.2");
        cluster.remove(service.key());
        expect(directory);
    }

    @Test
    void aServiceWithTooManyRecordsKeepsItsFormerNames(@TempDir Path directory) {
        cluster.put(Builders.node("node-1").label("node-role.kubernetes.io/control-plane", ""));
        RecordedEvents events = new RecordedEvents();
        for (String name : List.of("db", "other")) {
            cluster.put((ObjectNode) Json.read("""
                {"apiVersion": "v1", "kind": "Service", "metadata": {"namespace": "shop", "name": "%s"},
                 "spec": {"clusterIP": "None"}}""".formatted(name)));
        }
        testKit.spawn(NamesFollower.create(dns, cluster, new Omissions("node-1", cluster, events)));
        cluster.put(slice("db", 1, 1));
        expect(directory, "10.244.0.0");
        long changes = dns.changes();

        cluster.put(slice("db", 1000, 1000));
        cluster.put(slice("other", 2, 1));

        Awaitility.await().until(() -> dns.changes() > changes);
        assertThat(events.all())
                .anyMatch(event ->
                        event.regarding().name().equals("db") && event.message().contains("expands to"));
        expect(directory, "10.244.0.0");
    }

    private static ObjectNode slice(String service, int endpoints, int ports) {
        ObjectNode slice = (ObjectNode) Json.read("""
            {"apiVersion": "discovery.k8s.io/v1", "kind": "EndpointSlice", "addressType": "IPv4",
             "metadata": {"namespace": "shop", "name": "%1$s", "labels": {"kubernetes.io/service-name": "%1$s"}}}""".formatted(service));
        for (int i = 0; i < endpoints; i++) {
            slice.withArray("endpoints").addObject().putArray("addresses").add("10.244." + i / 256 + "." + i % 256);
        }
        for (int port = 1; port <= ports; port++) {
            slice.withArray("ports")
                    .addObject()
                    .put("name", "p" + port)
                    .put("protocol", "TCP")
                    .put("port", port);
        }
        return slice;
    }
}
