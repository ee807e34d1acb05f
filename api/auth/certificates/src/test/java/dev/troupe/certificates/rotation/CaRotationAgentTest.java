package dev.troupe.certificates.rotation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.pki.CaRotation;
import dev.troupe.pki.CertificateAuthority;
import dev.troupe.protocol.feed.ChangeFeed;
import dev.troupe.protocol.join.CaRotationKeys;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.testkit.InMemoryCluster;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

class CaRotationAgentTest {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private final InMemoryCluster cluster = new InMemoryCluster(InstantSource.system());
    private final List<String> proposed = new CopyOnWriteArrayList<>();
    private final List<String> asked = new CopyOnWriteArrayList<>();

    /** Fails at first, so that the agent must poll again although nothing changes. */
    private final class Part implements CaRotationAgent.Part {
        @Override
        public void follow(CaRotation rotation) {}

        @Override
        public void propose(StoredObject request) throws IOException {
            proposed.add(request.header().uid());
            if (proposed.size() == 1) {
                throw new IOException("not yet");
            }
        }
    }

    @Test
    void waitsForARotationAndRepeatsItsPart() {
        ChangeFeed feed = (ChangeFeed) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {ChangeFeed.class}, (_, method, arguments) -> {
                    asked.add(method.getName());
                    return method.invoke(cluster, arguments);
                });
        CompletableFuture<Void> end = new CompletableFuture<>();
        try {
            new CaRotationAgent("n", new Part(), feed, cluster, InstantSource.system()).start(end);
            assertThat(asked).containsExactly("subscribe");

            String first = request();
            await().atMost(TIMEOUT).until(() -> Collections.frequency(proposed, first) > 1);
            asked.clear();
            cluster.remove(CaRotationKeys.CONFIG_MAP);
            await().atMost(TIMEOUT).until(() -> asked.size() > 1);

            String second = request();
            await().atMost(TIMEOUT).until(() -> proposed.contains(second));
        } finally {
            end.complete(null);
        }
    }

    @Test
    void doesNotTrustACaThatIsNotValidYet() {
        ObjectNode node = Json.object().put("apiVersion", "v1").put("kind", "Node");
        node.putObject("metadata").put("name", "n");
        ResourceKey key = cluster.create(node).key();
        X509Certificate ahead = CertificateAuthority.create(
                        "next", Instant.now().plus(Duration.ofDays(1)))
                .self()
                .certificate();
        CaRotation rotation = new CaRotation(request(), CaRotation.Step.TRUST, ahead, ahead);
        cluster.edit(CaRotationKeys.CONFIG_MAP, map -> map.set("data", rotation.data()));
        CompletableFuture<Void> end = new CompletableFuture<>();
        try {
            new CaRotationAgent("n", new Part(), cluster, cluster, InstantSource.system()).start(end);
            await().atMost(TIMEOUT)
                    .until(() -> cluster.existing(key).tree().toString().contains("is valid only from"));
        } finally {
            end.complete(null);
        }
    }

    private String request() {
        ObjectNode map = Json.object().put("apiVersion", "v1").put("kind", "ConfigMap");
        map.putObject("metadata")
                .put("namespace", CaRotationKeys.CONFIG_MAP.namespace())
                .put("name", CaRotationKeys.CONFIG_MAP.name());
        return cluster.create(map).header().uid();
    }
}
