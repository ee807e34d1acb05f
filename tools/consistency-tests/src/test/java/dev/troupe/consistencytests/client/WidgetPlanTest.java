package dev.troupe.consistencytests.client;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.consistencytests.client.WidgetPlan.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class WidgetPlanTest {
    private static final Widgets WIDGETS = new Widgets("n");
    private static final String MAPS = "/api/v1/namespaces/n/configmaps";
    private static final String HELD = ",\"finalizers\":[\"" + WidgetPlan.FINALIZER + "\"]";

    private static JsonNode widget(String metadata, String status) {
        return Json.read("""
                {"apiVersion":"chaos.troupe.dev/v1","kind":"Widget",
                 "metadata":{"name":"w","uid":"1","generation":1%s},"spec":{"replicas":2},"status":{%s}}""".formatted(metadata, status));
    }

    private static JsonNode part(String name, String owner) {
        ObjectNode widget = widget("", "").deepCopy();
        Json.child(widget, "metadata").put("uid", owner);
        ObjectNode part = (ObjectNode) Json.read(Widgets.part(widget, name));
        Json.child(part, "metadata").put("uid", "of " + name);
        return part;
    }

    private static List<String> requests(JsonNode widget, JsonNode... parts) {
        return WidgetPlan.of(WIDGETS, widget, List.of(parts)).stream()
                .map(step -> step.method() + ' ' + step.path())
                .toList();
    }

    @Test
    void holdsANewWidgetFirst() {
        List<Step> steps = WidgetPlan.of(WIDGETS, widget("", ""), List.of());
        assertThat(steps).hasSize(1);
        assertThat(steps.getFirst().path()).isEqualTo("/apis/chaos.troupe.dev/v1/namespaces/n/widgets/w");
        assertThat(Json.read(steps.getFirst().body())
                        .at("/metadata/finalizers/0")
                        .asText())
                .isEqualTo(WidgetPlan.FINALIZER);
    }

    @Test
    void createsWhatIsMissingAndDeletesWhatIsTooMuch() {
        assertThat(requests(widget(HELD, ""), part("w-1", "1"), part("w-2", "1")))
                .containsExactly("DELETE " + MAPS + "/w-2", "POST " + MAPS);
        assertThat(requests(widget(HELD, ""), part("w-0", "former"), part("w-1", "1")))
                .containsExactly("DELETE " + MAPS + "/w-0", "POST " + MAPS);
    }

    @Test
    void reportsWhatItHasDone() {
        JsonNode[] both = {part("w-0", "1"), part("w-1", "1")};
        List<Step> steps = WidgetPlan.of(WIDGETS, widget(HELD, ""), List.of(both));
        assertThat(steps.getFirst().path()).endsWith("/widgets/w/status");
        assertThat(Json.read(steps.getFirst().body()).path("status"))
                .isEqualTo(Json.read("{\"ready\":2,\"observedGeneration\":1}"));
        assertThat(requests(widget(HELD, "\"ready\":2,\"observedGeneration\":1"), both))
                .isEmpty();
    }

    @Test
    void letsADeletedWidgetGoAfterItsParts() {
        String deleted = HELD + ",\"deletionTimestamp\":\"2026-01-01T00:00:00Z\"";
        assertThat(requests(widget(deleted, ""), part("w-0", "1"))).containsExactly("DELETE " + MAPS + "/w-0");
        List<Step> last = WidgetPlan.of(WIDGETS, widget(deleted, ""), new ArrayList<>());
        assertThat(Stream.of(last.getFirst()).map(step -> Json.read(step.body()).at("/metadata/finalizers")))
                .containsExactly(Json.array());
        assertThat(requests(widget(",\"deletionTimestamp\":\"2026-01-01T00:00:00Z\"", "")))
                .isEmpty();
    }
}
