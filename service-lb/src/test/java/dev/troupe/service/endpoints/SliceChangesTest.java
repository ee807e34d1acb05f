package dev.troupe.service.endpoints;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.IpAddress;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.protocol.object.StoredObject;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Plans for a Service that has slices already. */
class SliceChangesTest {
    private final Map<Integer, PodEndpoint> pods = new HashMap<>();
    private final Map<String, StoredObject> slices = new LinkedHashMap<>();
    private JsonNode service = service("u1", 8080);
    private Map<String, EndpointsPlan.Compared> compared = Map.of();
    private long revision;

    private static JsonNode service(String uid, int port) {
        return Json.read("""
                {"metadata": {"name": "web", "namespace": "default", "uid": "%s"},
                 "spec": {"clusterIP": "10.96.0.9", "ports": [{"protocol": "TCP", "port": 80, "targetPort": %d}]}}
                """.formatted(uid, port));
    }

    private void put(int number, boolean ready) {
        IpAddress address =
                IpAddress.read("10.17." + number / 256 + "." + number % 256).orElseThrow();
        String name = "p" + number;
        pods.put(number, new PodEndpoint(name, name, "one", "", "", List.of(address), List.of(), ready, false));
    }

    private void add(int from, int to) {
        IntStream.range(from, to).forEach(number -> put(number, true));
    }

    /** Returns the number of writes. */
    private int reconcile() {
        EndpointsPlan plan = new EndpointsPlan(
                new EndpointObjects(service, service),
                Backends.ofPods(service, List.copyOf(pods.values()), node -> ""),
                slices.values(),
                compared);
        compared = plan.compared();
        List<ObjectNode> changed = plan.changedSlices();
        changed.forEach(this::store);
        plan.surplus().forEach(slice -> slices.remove(slice.key().name()));
        return changed.size() + plan.surplus().size();
    }

    private void store(ObjectNode slice) {
        String name = slice.at("/metadata/name").asText();
        ResourceKey key = new ResourceKey("endpointslices.discovery.k8s.io", "default", name);
        slices.put(name, StoredObject.of(key, slice).at(++revision));
    }

    /** The slice and the readiness of each pod. */
    private Map<String, Map.Entry<String, Boolean>> listed() {
        Map<String, Map.Entry<String, Boolean>> listed = new HashMap<>();
        slices.forEach((name, slice) -> {
            assertThat(slice.view().path("endpoints").size()).isLessThanOrEqualTo(100);
            for (JsonNode endpoint : slice.view().path("endpoints")) {
                boolean ready = endpoint.at("/conditions/ready").asBoolean();
                assertThat(listed.put(endpoint.at("/targetRef/name").asText(), Map.entry(name, ready)))
                        .isNull();
            }
        });
        return listed;
    }

    @Test
    void oneChangeWritesOneSlice() {
        add(1, 451);
        assertThat(reconcile()).isEqualTo(5);
        assertThat(reconcile()).isZero();

        put(0, true);
        assertThat(reconcile()).isEqualTo(1);
        put(250, false);
        assertThat(reconcile()).isEqualTo(1);
        pods.remove(7);
        put(900, true);
        assertThat(reconcile()).as("the new pod takes the place of the old one").isEqualTo(1);
        assertThat(reconcile()).isZero();
    }

    /** Earlier releases sort addresses as texts, and an upgrade should not send all slices to all nodes. */
    @Test
    void slicesInAnotherOrderStayAsTheyAre() {
        add(0, 150);
        reconcile();
        for (StoredObject stored : List.copyOf(slices.values())) {
            ObjectNode slice = stored.tree();
            List<JsonNode> asTexts = slice.path("endpoints")
                    .valueStream()
                    .sorted(Comparator.comparing(
                            endpoint -> endpoint.at("/addresses/0").asText()))
                    .toList();
            slice.putArray("endpoints").addAll(asTexts);
            store(slice);
        }

        assertThat(reconcile()).isZero();
    }

    @Test
    void theLastSliceStaysWithoutPods() {
        add(0, 250);
        reconcile();

        pods.clear();
        reconcile();

        assertThat(slices).hasSize(1);
        assertThat(listed()).isEmpty();
        assertThat(reconcile()).isZero();
    }

    @Test
    void anotherPortChangesSlicesInPlace() {
        add(0, 150);
        reconcile();
        List<String> names = List.copyOf(slices.keySet());

        service = service("u1", 9090);

        assertThat(reconcile()).isEqualTo(2);
        assertThat(slices.keySet()).containsExactlyElementsOf(names);
        assertThat(slices.values()).allMatch(slice -> slice.mentions("9090"));
    }

    @Test
    void theSlicesOfAnEarlierServiceAreReplaced() {
        add(0, 3);
        reconcile();

        service = service("u2", 8080);
        reconcile();

        assertThat(slices.values())
                .map(slice -> slice.header().owners().getFirst().uid())
                .containsExactly("u2");
    }

    @Test
    void mendsWhatSomebodyElseHasWritten() {
        add(0, 350);
        reconcile();
        reconcile();
        List<StoredObject> before = List.copyOf(slices.values());

        store(before.getLast().tree().set("endpoints", before.getFirst().tree().path("endpoints")));
        reconcile();

        assertThat(listed()).hasSize(350);
    }

    @Test
    void podsStayInTheirSlicesThroughRandomChanges() {
        Random random = new Random(Long.getLong("troupe.random.seed", 1));
        Map<String, Map.Entry<String, Boolean>> before = Map.of();
        for (int round = 0; round < 60; round++) {
            for (int change = random.nextInt(round % 3 == 0 ? 400 : 4); change > 0; change--) {
                if (random.nextInt(60) < round) {
                    pods.remove(random.nextInt(600));
                } else {
                    put(random.nextInt(600), random.nextBoolean());
                }
            }

            reconcile();

            Map<String, Map.Entry<String, Boolean>> now = listed();
            assertThat(now).hasSameSizeAs(pods);
            for (PodEndpoint pod : pods.values()) {
                Map.Entry<String, Boolean> earlier =
                        before.getOrDefault(pod.name(), now.getOrDefault(pod.name(), Map.entry("", false)));
                assertThat(now.get(pod.name())).isEqualTo(Map.entry(earlier.getKey(), pod.ready()));
            }
            before = now;
        }
    }
}
