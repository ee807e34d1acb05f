package dev.troupe.service.loadbalancer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.IpAddress;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.service.plan.AddressClaim;
import dev.troupe.service.port.BalancerLink;
import dev.troupe.service.port.HeartbeatChannel;
import dev.troupe.testkit.InMemoryCluster;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import org.apache.pekko.actor.typed.ActorSystem;
import org.junit.jupiter.api.Test;

class LoadBalancerAnnouncerTest {
    private final InMemoryCluster cluster = new InMemoryCluster(InstantSource.system());
    private final Set<String> held = ConcurrentHashMap.newKeySet();
    private final Set<String> kept = ConcurrentHashMap.newKeySet();

    /** A link on which no other node is heard. */
    private final class Link implements BalancerLink, HeartbeatChannel {
        @Override
        public void keep(String address) {
            kept.add(address);
            held.add(address);
        }

        @Override
        public Set<String> kept() {
            return Set.of();
        }

        @Override
        public boolean answers(String address) {
            return false;
        }

        @Override
        public void passOn(String address, IpAddress former) {}

        @Override
        public void announce(String address) {}

        @Override
        public void give(String address) {
            held.remove(address);
            kept.remove(address);
        }

        @Override
        public Set<String> held() {
            return Set.copyOf(held);
        }

        @Override
        public void send(boolean leaving) {}

        @Override
        public void send(AddressClaim claim) {}

        @Override
        public void listen(BiConsumer<String, Boolean> listener, BiConsumer<String, AddressClaim> claims) {}

        @Override
        public void close() {}
    }

    @Test
    void noNodeAnnouncesAnAddressOfAMachine() {
        Json.read("""
            [{"apiVersion": "v1", "kind": "Node", "metadata": {"name": "here"}},
             {"apiVersion": "v1", "kind": "Node",
              "metadata": {"name": "other", "annotations": {"troupe.dev/own-pool-addresses": "192.0.2.2"}},
              "status": {"addresses": [{"type": "InternalIP", "address": "10.0.0.2"}]}},
             {"apiVersion": "troupe.dev/v1", "kind": "IPAddressPool", "metadata": {"name": "public"},
              "spec": {"addresses": ["192.0.2.0/29"]}},
             {"apiVersion": "v1", "kind": "Service", "metadata": {"namespace": "default", "name": "web"},
              "spec": {"type": "LoadBalancer"}, "status": {"loadBalancer": {"ingress":
                [{"ip": "10.0.0.2"}, {"ip": "192.0.2.1"}, {"ip": "192.0.2.2"}, {"ip": "192.0.2.3"}]}}}]
            """).forEach(object -> cluster.put((ObjectNode) object));
        Set<IpAddress> own = Set.of(IpAddress.parse("10.0.0.1"), IpAddress.parse("192.0.2.1"));
        MachineAddressReport report = new MachineAddressReport(() -> own, cluster, InstantSource.system());
        ActorSystem<LoadBalancerAnnouncer.Command> announcer = ActorSystem.create(
                LoadBalancerAnnouncer.create(new LoadBalancerAnnouncer.Parts(
                        "here", new Link(), new Link(), report, cluster, () -> true, () -> false, Runnable::run)),
                "announcer");
        try {
            await().atMost(Duration.ofSeconds(30)).until(() -> held.equals(Set.of("192.0.2.3")));
            assertThat(kept).as("the address of a Service outlives the JVM").containsExactly("192.0.2.3");
            assertThat(cluster.existing(ResourceKey.clusterScoped(Resources.NODES, "here"))
                            .asNode()
                            .metadata()
                            .annotations())
                    .isEqualTo(Map.of("troupe.dev/own-pool-addresses", "192.0.2.1"));
        } finally {
            announcer.terminate();
        }
    }
}
