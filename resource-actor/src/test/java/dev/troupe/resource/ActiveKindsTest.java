package dev.troupe.resource;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.api.Json;
import dev.troupe.api.Kinds;
import dev.troupe.customresource.CustomDefinition;
import java.util.List;
import java.util.Map;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.junit.jupiter.api.Test;

class ActiveKindsTest {
    @Test
    void forgetsADeletedKindThatNobodyAsksFor() {
        Kinds kinds = Kinds.ofCluster();
        ActiveKinds active = new ActiveKinds(kinds, Map.of(), Map.of(), () -> {
            throw new AssertionError("no kind has a controller");
        });
        for (String group : List.of("old.test", "new.test")) {
            kinds.setCustom(List.of(CustomDefinition.of(Json.read("""
                    {"metadata": {"name": "things.%1$s"},
                     "spec": {"scope": "Namespaced", "group": "%1$s", "names": {"kind": "Thing", "plural": "things"},
                      "versions": [{"name": "v1", "served": true, "storage": true, "schema": {"openAPIV3Schema": {"type": "object"}}}]}}
                    """.formatted(group)), 1)));
            assertThat(active.find("things." + group)).isNotNull();
        }
        assertThat(active).extracting("created", InstanceOfAssertFactories.MAP).containsOnlyKeys("things.new.test");
    }
}
