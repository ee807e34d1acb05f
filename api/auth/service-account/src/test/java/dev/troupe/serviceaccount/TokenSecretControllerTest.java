package dev.troupe.serviceaccount;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.protocol.controller.Controller;
import dev.troupe.protocol.feed.Change;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.testkit.InMemoryCluster;
import dev.troupe.testkit.ManualClock;
import dev.troupe.testkit.RecordedEvents;
import dev.troupe.testkit.ReversingCipher;
import java.util.Map;
import org.junit.jupiter.api.Test;

class TokenSecretControllerTest {
    @Test
    void forgetsAnAccountWithItsLastSecret() {
        ManualClock clock = new ManualClock();
        InMemoryCluster cluster = new InMemoryCluster(clock);
        var issuer = new TokenIssuer(
                "https://issuer.test", new SigningKeys(cluster, ReversingCipher.INSTANCE), cluster, clock);
        var controller = new TokenSecretController(
                new Controller.Context(cluster, cluster, new RecordedEvents(), clock), issuer, () -> "");
        StoredObject secret = cluster.put((ObjectNode) Json.read("""
                {"apiVersion": "v1", "kind": "Secret", "type": "kubernetes.io/service-account-token",
                 "metadata": {"namespace": "ci-7", "name": "token", "annotations": {"kubernetes.io/service-account.name": "builder"}}}"""));

        controller.changed(new Change(Change.Type.ADDED, secret, null), _ -> {});
        assertThat(controller).extracting("byAccount").isNotEqualTo(Map.of());
        controller.changed(new Change(Change.Type.DELETED, secret, secret), _ -> {});
        assertThat(controller).extracting("byAccount").isEqualTo(Map.of());
    }
}
