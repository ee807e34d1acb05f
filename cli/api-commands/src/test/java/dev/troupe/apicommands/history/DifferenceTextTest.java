package dev.troupe.apicommands.history;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.api.Json;
import org.junit.jupiter.api.Test;

class DifferenceTextTest {
    private final DifferenceText text = new DifferenceText();

    @Test
    void showsTheFieldsOfChangedObjects() {
        assertThat(text.add(Json.read("""
                {"change":"changed","resource":"deployments.apps","namespace":"default","name":"web","fields":[
                 {"path":"spec.replicas","before":1,"after":3},
                 {"path":"metadata.labels.tier","after":"front"},
                 {"path":"spec.paused","before":true},
                 {"path":"data.k","before":"","after":"a\\nb"}]}"""))).isEqualTo("""
                ~ deployments.apps/default/web
                    spec.replicas: 1 → 3
                    + metadata.labels.tier: front
                    - spec.paused: true
                    data.k: "" → a\\nb""");
    }

    @Test
    void nullIsAValueAndAnAbsentSideIsNone() {
        assertThat(text.add(Json.read("""
                {"change":"changed","resource":"nodes","name":"n","fields":[
                 {"path":"a","before":null,"after":1.5},{"path":"b","after":null}]}"""))).isEqualTo("~ nodes/n\n    a: null → 1.5\n    + b: null");
    }

    @Test
    void aChangeOfALaterReleaseIsNotTakenForAKnownOne() {
        assertThat(text.add(Json.read("""
                {"change":"renamed","resource":"nodes","name":"n","formerName":"m"}"""))).isEqualTo("renamed nodes/n");
        assertThat(text.summary()).isEqualTo("0 added, 0 removed, 0 changed, 1 other");
    }

    @Test
    void countsWhatDiffers() {
        assertThat(text.summary()).isEqualTo("no differences");
        assertThat(text.add(Json.read("{\"change\":\"added\",\"resource\":\"nodes\",\"name\":\"node-1\"}")))
                .isEqualTo("+ nodes/node-1");
        assertThat(text.add(
                        Json.read("{\"change\":\"removed\",\"resource\":\"pods\",\"namespace\":\"a\",\"name\":\"b\"}")))
                .isEqualTo("- pods/a/b");
        assertThat(text.summary()).isEqualTo("1 added, 1 removed, 0 changed");
    }
}
