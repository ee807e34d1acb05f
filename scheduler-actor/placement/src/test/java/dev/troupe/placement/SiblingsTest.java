package dev.troupe.placement;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;

class SiblingsTest {
    private final Map<String, String> zones = new HashMap<>(Map.of("a1", "a", "a2", "a", "b1", "b"));
    private final Siblings siblings = new Siblings(zones::get);

    @Test
    void zonesFollowPodsAndNodes() {
        siblings.count("web", "a1", 1);
        siblings.count("web", "new", 1);
        siblings.count("other", "b1", 1);
        assertThat(siblings.inZones("web")).isEqualTo(Map.of("a", 1));

        siblings.count("web", "a2", 1);
        siblings.count("web", "b1", 1);
        assertThat(siblings.inZones("web")).isEqualTo(Map.of("a", 2, "b", 1));

        zones.put("new", "b");
        siblings.nodesChanged();
        siblings.count("web", "a1", -1);
        assertThat(siblings.inZones("web")).isEqualTo(Map.of("a", 1, "b", 2));
        assertThat(siblings.onNodes("web")).isEqualTo(Map.of("a2", 1, "b1", 1, "new", 1));
    }
}
