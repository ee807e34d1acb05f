package dev.troupe.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class ClaimDataSourcesTest {
    private static final String CLAIM = "{\"kind\":\"PersistentVolumeClaim\",\"name\":\"a\"}";
    private static final String OTHER = "{\"apiGroup\":\"example.com\",\"kind\":\"Backup\",\"name\":\"a\"}";
    private static final String ELSEWHERE = "{\"kind\":\"PersistentVolumeClaim\",\"name\":\"a\",\"namespace\":\"b\"}";

    private static String normalized(String spec, @Nullable String before) {
        ObjectNode tree = (ObjectNode) Json.read(spec);
        ClaimDataSources.normalize(tree, before == null ? null : Json.read(before));
        return tree.toString();
    }

    @Test
    void bothFieldsHaveTheSameValue() {
        String both = "{\"dataSource\":%1$s,\"dataSourceRef\":%1$s}".formatted(CLAIM);
        assertThat(normalized("{\"dataSource\":" + CLAIM + "}", null)).isEqualTo(both);
        assertThat(Json.read(normalized("{\"dataSourceRef\":" + CLAIM + "}", null)))
                .isEqualTo(Json.read(both));
        assertThat(Json.read(normalized("{\"dataSourceRef\":" + OTHER + "}", null))
                        .path("dataSource"))
                .isEqualTo(Json.read(OTHER));
    }

    @Test
    void theOldFieldTakesOnlyClaimsAndSnapshots() {
        assertThat(normalized("{\"dataSource\":" + OTHER + "}", null)).isEqualTo("{}");
        assertThat(normalized("{\"dataSource\":" + OTHER + "}", "{\"dataSource\":" + OTHER + "}"))
                .as("what is stored stays")
                .isEqualTo("{\"dataSource\":%1$s,\"dataSourceRef\":%1$s}".formatted(OTHER));
    }

    @Test
    void aSourceInAnotherNamespaceIsDropped() {
        assertThat(normalized("{\"dataSourceRef\":" + ELSEWHERE + "}", null)).isEqualTo("{}");
    }
}
