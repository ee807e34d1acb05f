package dev.troupe.service.endpoints;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.protocol.object.StoredObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class SelectedPodsTest {
    private final SelectedPods pods = new SelectedPods();
    private final List<ResourceKey> affected = new ArrayList<>();

    private ResourceKey putService(int app) {
        ResourceKey key = new ResourceKey("services", "shop", "app-" + app);
        pods.putService(key, Map.of("team", "one", "app", "app-" + app));
        return key;
    }

    private void putPod(int number, int app, String address, String message) {
        ObjectNode pod = Json.object().put("apiVersion", "v1").put("kind", "Pod");
        pod.putObject("metadata")
                .put("name", "p" + number)
                .putObject("labels")
                .put("team", "one")
                .put("app", "app-" + app);
        pod.putObject("status").put("podIP", address).put("message", message);
        pods.putPod(StoredObject.of(new ResourceKey("pods", "shop", "p" + number), pod), affected::add);
    }

    @Test
    void onlyAChangeOfItsEndpointConcernsAService() {
        ResourceKey service = putService(1);

        putPod(1, 1, "", "pending");
        putPod(1, 1, "", "bound");
        assertThat(affected).isEmpty();

        putPod(1, 1, "10.17.1.2", "running");
        putPod(1, 1, "10.17.1.2", "still running");
        assertThat(affected).containsExactly(service);
    }

    @Test
    void aRelabeledPodConcernsBothServices() {
        putPod(1, 1, "10.17.1.2", "");
        ResourceKey first = putService(1);
        ResourceKey second = putService(2);

        putPod(1, 2, "10.17.1.2", "");

        assertThat(affected).containsExactly(first, second);
        assertThat(pods.of(first)).isEmpty();
        assertThat(pods.of(second)).map(PodEndpoint::name).containsExactly("p1");
    }

    @Test
    void servicesWithACommonLabelGetOnlyTheirOwnPods() {
        List<ResourceKey> services = new ArrayList<>();
        for (int app = 0; app < 200; app++) {
            services.add(putService(app));
        }
        for (int number = 0; number < 3000; number++) {
            putPod(number, number % 200, "10.17.1.2", "");
        }

        assertThat(affected).hasSize(3000);
        assertThat(services).allMatch(service -> pods.of(service).size() == 15);
    }
}
