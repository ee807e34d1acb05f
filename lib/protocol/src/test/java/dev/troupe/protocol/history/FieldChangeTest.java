package dev.troupe.protocol.history;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.api.Json;
import java.util.List;
import org.junit.jupiter.api.Test;

class FieldChangeTest {

    private static List<String> changes(String before, String after) {
        return FieldChange.between(Json.read(before), Json.read(after)).stream()
                .map(change -> change.path() + " " + change.before() + " " + change.after())
                .toList();
    }

    @Test
    void namesTheElementsOfLists() {
        assertThat(changes("""
                {"spec":{"replicas":1,"containers":[{"name":"a","image":"x:1"},{"name":"b","image":"y"}]}}""", """
                {"spec":{"replicas":3,"containers":[{"name":"b","image":"y"},{"name":"a","image":"x:2"},{"name":"c"}]}}"""))
                .containsExactly(
                        "spec.replicas 1 3",
                        "spec.containers[a].image \"x:1\" \"x:2\"",
                        "spec.containers[c] null {\"name\":\"c\"}");
    }

    @Test
    void listsWithoutNamesDifferAsAWhole() {
        assertThat(changes("{\"args\":[\"a\"]}", "{\"args\":[\"a\",\"b\"]}"))
                .containsExactly("args [\"a\"] [\"a\",\"b\"]");
        assertThat(changes("{\"l\":[{\"name\":\"a\"},{\"name\":\"a\"}]}", "{\"l\":[{\"name\":\"a\"}]}"))
                .hasSize(1);
    }

    @Test
    void leavesOutWhatChangesWithEveryWrite() {
        assertThat(changes("""
                {"metadata":{"resourceVersion":"1","generation":1,"managedFields":[],
                 "annotations":{"kubectl.kubernetes.io/last-applied-configuration":"{}"}}}""", """
                {"metadata":{"resourceVersion":"2","generation":2,"managedFields":[{}],
                 "annotations":{"kubectl.kubernetes.io/last-applied-configuration":"{1}","a.b/c":"d"}}}""")).containsExactly("metadata.annotations[a.b/c] null \"d\"");
    }
}
