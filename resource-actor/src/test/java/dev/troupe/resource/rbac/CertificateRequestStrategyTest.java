package dev.troupe.resource.rbac;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.FieldError;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.protocol.object.UserInfo;
import dev.troupe.rbac.RbacIndex;
import dev.troupe.testkit.InMemoryCluster;
import dev.troupe.testkit.ManualClock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class CertificateRequestStrategyTest {
    private final ManualClock clock = new ManualClock();
    private final CertificateRequestStrategy strategy =
            new CertificateRequestStrategy(new RbacIndex(new InMemoryCluster(clock)), _ -> Optional.empty());

    private static ObjectNode request(String... conditions) {
        ObjectNode request = Json.object();
        for (String type : conditions) {
            request.withObject("/status")
                    .withArray("conditions")
                    .addObject()
                    .put("type", type)
                    .put("status", "True");
        }
        return request;
    }

    @Test
    void theCreatorIsTheCallerWhateverTheRequestSays() {
        ObjectNode request = Json.object();
        request.putObject("spec")
                .put("username", "root")
                .put("uid", "0")
                .putArray("groups")
                .add("system:masters");
        strategy.recordCreator(request, new UserInfo("eve", List.of("devs"), "", Map.of("a/b", List.of("1", "2"))));
        assertThat(request.path("spec"))
                .isEqualTo(Json.read("{\"username\":\"eve\",\"groups\":[\"devs\"],\"extra\":{\"a/b\":[\"1\",\"2\"]}}"));
    }

    @Test
    void aNewRequestMustBeReadable() {
        CertificateRequestStrategy strict = new CertificateRequestStrategy(
                new RbacIndex(new InMemoryCluster(clock)), request -> Optional.of("no request"));
        ObjectNode request = Json.object();
        request.putObject("spec").put("request", "eA==");
        assertThat(strict.validate(null, request))
                .singleElement()
                .extracting(FieldError::message)
                .isEqualTo("spec.request: Invalid value: \"eA==\": no request");
        assertThat(strict.validate(request, request)).isEmpty();
    }

    @Test
    void anApprovalSetsAllConditionsAndTheirTimes() {
        ObjectNode next = request("Failed");
        strategy.applySubresource(
                ResourceKey.clusterScoped(Resources.CERTIFICATE_SIGNING_REQUESTS, "web"),
                "approval",
                next,
                request("Checked", "Approved"),
                clock.instant());
        assertThat(next.at("/status/conditions").findValuesAsText("type")).containsExactly("Checked", "Approved");
        assertThat(next.at("/status/conditions/0/lastUpdateTime").asText()).isEqualTo("2026-01-01T00:00:00Z");
    }

    @Test
    void aStatusUpdateKeepsTheDecision() {
        ObjectNode next = request("Failed");
        strategy.prepareStatusUpdate(request("Approved"), next);
        assertThat(next.at("/status/conditions").findValuesAsText("type")).containsExactly("Failed", "Approved");
    }

    @Test
    void aStatusUpdateKeepsTheOrderOfConditions() {
        ObjectNode next = request("Checked", "Approved", "Denied", "Failed");
        strategy.prepareStatusUpdate(request("Checked", "Approved"), next);
        assertThat(next.at("/status/conditions").findValuesAsText("type"))
                .containsExactly("Checked", "Approved", "Failed");
    }
}
