package dev.troupe.ingresscontrollers.proxy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.typesafe.config.ConfigFactory;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.proxy.control.ProxyFacts;
import dev.troupe.proxy.control.ProxyStatus;
import dev.troupe.proxy.engine.IngressSettings;
import dev.troupe.service.adapter.TakenPorts;
import dev.troupe.testkit.InMemoryCluster;
import dev.troupe.testkit.RecordedEvents;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ProxyAddressesTest {
    private final ActorTestKit testKit = ActorTestKit.create();

    private static final class RecordingHost implements ProxyHost {
        private volatile List<String> addresses = List.of();

        @Override
        public ProxyStatus serve(Map<ResourceKey, StoredObject> objects, ProxyFacts facts) {
            addresses = facts.ingressAddresses();
            return ProxyStatus.UNKNOWN;
        }

        @Override
        public boolean isActive() {
            return true;
        }
    }

    @AfterEach
    void stop() {
        testKit.shutdownTestKit();
    }

    @Test
    void listensOnAnExternalAddressOnlyIfTheMachineHasIt() {
        InMemoryCluster cluster = new InMemoryCluster(InstantSource.system());
        cluster.create((ObjectNode) Json.read("""
            {"apiVersion": "v1", "kind": "Node", "metadata": {"name": "n"}, "status": {"addresses": [
              {"type": "ExternalIP", "address": "127.0.0.2"}, {"type": "ExternalIP", "address": "2001:db8::7"}]}}
            """));
        RecordingHost host = new RecordingHost();
        IngressSettings settings = IngressSettings.from(ConfigFactory.load());

        testKit.spawn(LocalProxy.actor(host, settings, "n", cluster, new RecordedEvents(), new TakenPorts()));

        await().atMost(Duration.ofMinutes(1))
                .untilAsserted(() -> assertThat(host.addresses).containsExactly("127.0.0.1", "127.0.0.2"));
    }
}
