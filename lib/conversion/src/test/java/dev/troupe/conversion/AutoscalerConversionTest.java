package dev.troupe.conversion;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import org.junit.jupiter.api.Test;

final class AutoscalerConversionTest {
    private static final String EVERYTHING = """
            {"apiVersion":"autoscaling/v2","metadata":{"name":"a","annotations":{"own":"1"}},
             "spec":{"maxReplicas":3,"metrics":[
               {"type":"ContainerResource","containerResource":{"name":"cpu","container":"a",
                 "target":{"type":"Utilization","averageUtilization":5}}},
               {"type":"Pods","pods":{"metric":{"name":"p","selector":{"matchLabels":{"a":"b"}}},
                 "target":{"type":"AverageValue","averageValue":"1k"}}},
               {"type":"Object","object":{"describedObject":{"kind":"Service","name":"s"},"metric":{"name":"o"},
                 "target":{"type":"Value","value":"2"}}},
               {"type":"External","external":{"metric":{"name":"e"},"target":{"type":"Value","value":"2"}}},
               {"type":"Resource","resource":{"name":"cpu","target":{"type":"Utilization","averageUtilization":50}}}],
              "behavior":{"scaleUp":{"selectPolicy":"Max","policies":[{"type":"Pods","value":4,"periodSeconds":15}]}}},
             "status":{"desiredReplicas":2,"conditions":[{"type":"AbleToScale","status":"True"}],
              "currentMetrics":[{"type":"Resource","resource":{"name":"cpu",
                "current":{"averageUtilization":7,"averageValue":"7m"}}}]}}""";

    private final Conversion conversion = new AutoscalerConversion();

    private static ObjectNode object(String json) {
        return (ObjectNode) Json.read(json);
    }

    @Test
    void annotationsCarryWhatTheOldVersionLacks() {
        ObjectNode served = conversion.toServed(object(EVERYTHING));
        assertThat(served.path("apiVersion").asText()).isEqualTo("autoscaling/v1");
        assertThat(served.path("spec"))
                .isEqualTo(Json.read("{\"maxReplicas\":3,\"targetCPUUtilizationPercentage\":50}"));
        assertThat(served.path("status"))
                .isEqualTo(Json.read("{\"desiredReplicas\":2,\"currentCPUUtilizationPercentage\":7}"));
        assertThat(served.at("/metadata/annotations").properties()).hasSize(5);
        assertThat(served.at("/metadata/annotations/autoscaling.alpha.kubernetes.io~1behavior")
                        .asText())
                .isEqualTo("{\"ScaleUp\":{\"SelectPolicy\":\"Max\",\"Policies\":[{\"Type\":\"Pods\",\"Value\":4,"
                        + "\"PeriodSeconds\":15}]}}");
        assertThat(conversion.toStored(served)).isEqualTo(object(EVERYTHING));
    }

    @Test
    void patchesKeepWhatTheyDoNotName() {
        assertThat(conversion.toStored(object("{\"spec\":{\"maxReplicas\":4}}")))
                .isEqualTo(object("{\"spec\":{\"maxReplicas\":4}}"));
        assertThat(conversion
                        .toStored(object("{\"spec\":{\"targetCPUUtilizationPercentage\":60}}"))
                        .at("/spec/metrics/0/resource/target/averageUtilization")
                        .asInt())
                .isEqualTo(60);
        assertThat(conversion
                        .toStored(object(
                                "{\"metadata\":{\"annotations\":{\"autoscaling.alpha.kubernetes.io/metrics\":\"{\"}}}"))
                        .at("/metadata/annotations"))
                .isEmpty();
    }
}
