package dev.troupe.consistencytests.history;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.Json;
import java.util.List;
import org.junit.jupiter.api.Test;

class WidgetVerdictTest {
    private static JsonNode widget(int replicas, int ready, int observed) {
        return Json.read("""
                {"metadata":{"name":"w","uid":"1","generation":3},"spec":{"replicas":%d},
                 "status":{"ready":%d,"observedGeneration":%d}}""".formatted(replicas, ready, observed));
    }

    private static JsonNode part(String name, String owner) {
        return Json.read("""
                {"metadata":{"name":"%s","ownerReferences":[{"uid":"%s"}]}}""".formatted(name, owner));
    }

    @Test
    void acceptsWhatTheWidgetsWant() {
        assertThat(WidgetVerdict.check(List.of(widget(2, 2, 3)), List.of(part("w-0", "1"), part("w-1", "1"))))
                .isEmpty();
        assertThat(WidgetVerdict.check(List.of(widget(0, 0, 3)), List.of())).isEmpty();
    }

    @Test
    void findsMissingAndForgottenParts() {
        assertThat(WidgetVerdict.check(List.of(widget(1, 1, 3)), List.of())).hasSize(1);
        assertThat(WidgetVerdict.check(List.of(widget(0, 0, 3)), List.of(part("w-0", "1"))))
                .hasSize(1);
        assertThat(WidgetVerdict.check(List.of(widget(1, 1, 3)), List.of(part("w-0", "of a former one"))))
                .hasSize(2);
    }

    @Test
    void findsAnOldStatusAndAnUnfinishedDeletion() {
        assertThat(WidgetVerdict.check(List.of(widget(0, 1, 3)), List.of())).hasSize(1);
        assertThat(WidgetVerdict.check(List.of(widget(0, 0, 2)), List.of())).hasSize(1);
        assertThat(WidgetVerdict.check(List.of(Json.read("""
                                {"metadata":{"name":"w","deletionTimestamp":"2026-01-01T00:00:00Z"},
                                 "spec":{"replicas":0},"status":{"ready":0}}""")), List.of())).hasSize(1);
    }

    @Test
    void findsTwoLeaders() {
        assertThat(Reign.check(List.of(new Reign("a", 1, 3), new Reign("b", 4, 6), new Reign("a", 7, 9))))
                .isEmpty();
        assertThat(Reign.check(List.of(new Reign("b", 3, 6), new Reign("a", 1, 4))))
                .hasSize(1);
    }
}
