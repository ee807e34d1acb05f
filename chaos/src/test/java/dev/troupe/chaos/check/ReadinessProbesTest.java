package dev.troupe.chaos.check;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.Json;
import dev.troupe.chaos.ManualRunClock;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ReadinessProbesTest {
    private static final String PODS = "/api/v1/namespaces/shop/pods";
    private static final String REPLICA_SETS = "/apis/apps/v1/namespaces/shop/replicasets";
    private static final String DEPLOYMENTS = "/apis/apps/v1/namespaces/shop/deployments";
    private static final Observation WEB_FAILS = Observation.fails("Deployment shop/web has 0 of 1 pods Ready");

    private final ManualRunClock clock = new ManualRunClock();
    private final List<String> requests = new ArrayList<>();
    private final ReadinessProbes probes = new ReadinessProbes(this::list, "shop", "Deployment", clock);
    private final Probe web = probes.of("web");
    private final Probe cart = probes.of("cart");
    private String ready = "True";
    private boolean answers = true;

    /** The Deployment {@code web} has its one pod, and {@code cart} has none of its two. */
    private JsonNode list(String path) {
        requests.add(path);
        if (!answers) {
            throw new IllegalStateException("GET " + path + " is not answered");
        }
        String pod = """
            {"metadata":{"namespace":"shop","name":"a","uid":"a","ownerReferences":[{"controller":true,"kind":"ReplicaSet","name":"web-1"}]},
             "spec":{"restartPolicy":"Always"},"status":{"conditions":[{"type":"Ready","status":"%s"}]}}""".formatted(ready);
        String replicaSet = """
            {"metadata":{"namespace":"shop","name":"web-1","ownerReferences":[{"controller":true,"kind":"Deployment","name":"web"}]}}""";
        String deployments = """
            {"metadata":{"namespace":"shop","name":"web"},"spec":{"replicas":1}},
            {"metadata":{"namespace":"shop","name":"cart"},"spec":{"replicas":2}}""";
        String items = path.equals(PODS) ? pod : path.equals(REPLICA_SETS) ? replicaSet : deployments;
        return Json.read("{\"items\":[" + items + "]}");
    }

    @Test
    void probesThatAreDueTogetherShareTheirRequests() throws InterruptedException {
        assertThat(web.observe()).isEqualTo(Observation.HOLDS);
        assertThat(cart.observe()).isEqualTo(Observation.fails("Deployment shop/cart has 0 of 2 pods Ready"));
        assertThat(requests).containsExactly(PODS, REPLICA_SETS, DEPLOYMENTS);
    }

    @Test
    void aProbeNeverSeesASampleTwice() throws InterruptedException {
        assertThat(web.observe()).isEqualTo(Observation.HOLDS);
        ready = "False";
        assertThat(web.observe()).isEqualTo(WEB_FAILS);
    }

    @Test
    void aProbeThatIsDueLaterTakesItsOwnSample() throws InterruptedException {
        cart.observe();
        ready = "False";
        clock.advance(ReadinessProbes.TOLERANCE.plusNanos(1));
        assertThat(web.observe()).isEqualTo(WEB_FAILS);
    }

    @Test
    void probesWaitOnlyOnceForAnApiThatIsAway() throws InterruptedException {
        answers = false;
        assertThatThrownBy(web::observe).hasMessage("GET " + PODS + " is not answered");
        assertThatThrownBy(cart::observe).hasMessage("GET " + PODS + " is not answered");
        assertThat(requests).containsExactly(PODS);

        answers = true;
        assertThat(web.observe()).isEqualTo(Observation.HOLDS);
    }
}
