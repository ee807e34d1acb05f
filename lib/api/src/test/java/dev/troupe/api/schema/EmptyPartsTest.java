package dev.troupe.api.schema;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EmptyPartsTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            core.v1.Service            | {}                                     | /status                            | {"loadBalancer":{}}
            apps.v1.ReplicaSet         | {}                                     | /status                            | {"replicas":0}
            events.v1.Event            | {}                                     | /eventTime                         | null
            core.v1.Event              | {}                                     | /reportingComponent                | ""
            rbac.v1.Role               | {}                                     | /rules                             | null
            scheduling.v1.PriorityClass| {}                                     | /value                             | 0
            batch.v1.CronJob           | {"spec":{"jobTemplate":{}}}            | /spec/jobTemplate/metadata         | {}
            core.v1.Pod                | {"status":{"conditions":[{}]}}         | /status/conditions/0/lastProbeTime | null
            core.v1.Pod                | {"status":{"containerStatuses":[{}]}}  | /status/containerStatuses/0/ready  | false
            core.v1.Pod                | {"spec":{"nodeName":"a"}}              | /spec                              | {"nodeName":"a","containers":null}
            """)
    void addsWhatGoAlwaysWrites(String type, String stored, String path, String expected) {
        ObjectNode shown = EmptyParts.of("io.k8s.api." + type).add((ObjectNode) Json.read(stored));
        assertThat(shown.at(path)).isEqualTo(Json.read(expected));
    }

    @Test
    void typesWithoutSuchPartsCostNothing() {
        assertThat(EmptyParts.of("io.k8s.api.core.v1.ConfigMap")).isSameAs(EmptyParts.NONE);
        assertThat(EmptyParts.of("")).isSameAs(EmptyParts.NONE);
    }

    @Test
    void keepsAZeroThatReplacesAValue() {
        ObjectNode next = Json.object().put("value", 0);
        EmptyParts.of("io.k8s.api.scheduling.v1.PriorityClass")
                .removeAdded(Json.object().put("value", 1), next);
        assertThat(next.has("value")).isTrue();
    }

    @Test
    void everyExceptionNamesAField() {
        assertThat(WrittenFields.exceptions()).allSatisfy(name -> {
            int dot = name.lastIndexOf('.');
            TypeSchema type = Objects.requireNonNull(Schemas.builtIn().findType(name.substring(0, dot)), name);
            assertThat(type.properties()).containsKey(name.substring(dot + 1));
        });
    }
}
