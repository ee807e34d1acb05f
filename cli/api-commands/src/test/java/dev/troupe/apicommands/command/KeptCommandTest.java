package dev.troupe.apicommands.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.api.Json;
import dev.troupe.protocol.history.KeptItem;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KeptCommandTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Secret                | secret/db    | deleted by ann
            PersistentVolumeClaim | pvc/db       | 1Gi on n1 (not ready), uid u
            ConfigMap             | configmap/db | this version of Troupe does not know the kind
            """)
    void listsEachKindAsWhatItIs(String kind, String name, String details) {
        KeptItem item = KeptItem.read(Json.read("""
                {"kind":"%s","namespace":"shop","name":"db","uid":"u","deletedAt":"then","until":"soon",
                 "deletedBy":"ann","capacity":"1Gi","node":"n1","later":1}""".formatted(kind)));

        assertThat(KeptCommand.row(item).strip().split(" {2,}")).containsExactly("shop", name, "then", "soon", details);
    }
}
