package dev.troupe.api.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.api.ApiException;
import dev.troupe.api.FieldValidation;
import io.kubernetes.client.proto.V1;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ValueCountTest {
    private static final String PROTOBUF = "application/vnd.kubernetes.protobuf";

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {}                              | 1
            [ [ ], { } ]                    | 3
            {"a":1,"b":[true,null,{"c":0}]} | 7
            ["a,[{","\\\\","\\",["]         | 4
            """)
    void countsTheValuesOfJson(String json, int values) {
        assertThat(ValueCount.of(json.getBytes(StandardCharsets.UTF_8))).isEqualTo(values);
    }

    private static int containers(byte[] body, String contentType) {
        return new ObjectDecoder()
                .decode(body, contentType, "io.k8s.api.core.v1.Pod", FieldValidation.STRICT)
                .object()
                .at("/spec/containers")
                .size();
    }

    private static byte[] yaml(int containers) {
        return ("spec: {containers: [" + "{name: a},".repeat(containers) + "]}").getBytes(StandardCharsets.UTF_8);
    }

    private static byte[] protobuf(int containers) {
        V1.PodSpec.Builder spec = V1.PodSpec.newBuilder()
                .addAllContainers(Collections.nCopies(
                        containers, V1.Container.newBuilder().setName("a").build()));
        return ProtobufDecodingTest.envelope(
                "v1", "Pod", V1.Pod.newBuilder().setSpec(spec).build());
    }

    @Test
    void yamlAndProtobufEndAtTheLimit() {
        int tooMany = ValueCount.MAX / 2;
        assertThat(containers(yaml(tooMany - 2), "application/yaml")).isEqualTo(tooMany - 2);
        assertThat(containers(protobuf(tooMany - 2), PROTOBUF)).isEqualTo(tooMany - 2);
        assertThatThrownBy(() -> containers(yaml(tooMany), "application/yaml"))
                .isInstanceOf(ApiException.class)
                .hasMessageContaining("limit is 200000 values");
        assertThatThrownBy(() -> containers(protobuf(tooMany), PROTOBUF))
                .isInstanceOf(ApiException.class)
                .hasMessageContaining("limit is 200000 values");
    }
}
