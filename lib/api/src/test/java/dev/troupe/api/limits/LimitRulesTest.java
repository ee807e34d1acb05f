package dev.troupe.api.limits;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class LimitRulesTest {

    private static JsonNode range(String items) {
        return Json.read("{'spec':{'limits':[".replace('\'', '"') + items.replace('\'', '"') + "]}}");
    }

    private static ObjectNode pod(String resources) {
        String text = "{'metadata':{'name':'p'},'spec':{'containers':[{'name':'a','resources':" + resources + "},"
                + "{'name':'b','resources':" + resources + "}]}}";
        return (ObjectNode) Json.read(text.replace('\'', '"'));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
            Container | min:{cpu:100m}  | {}                                   | minimum cpu usage per Container is 100m.  No request is specified
            Container | min:{cpu:100m}  | {requests:{cpu:50m}}                 | minimum cpu usage per Container is 100m, but request is 50m
            Container | min:{cpu:100m}  | {requests:{cpu:100m},limits:{cpu:1}} | ~~
            Container | max:{cpu:1}     | {requests:{cpu:1}}                   | maximum cpu usage per Container is 1.  No limit is specified
            Container | max:{cpu:1}     | {limits:{cpu:1001m}}                 | maximum cpu usage per Container is 1, but limit is 1001m
            Container | max:{cpu:1}     | {limits:{cpu:1}}                     | ~~
            Container | maxLimitRequestRatio:{cpu:2} | {requests:{cpu:1},limits:{cpu:3}} | cpu max limit to request ratio per Container is 2, but provided ratio is 3.000000
            Container | maxLimitRequestRatio:{cpu:2} | {limits:{cpu:3}}        | cpu max limit to request ratio per Container is 2, but no request is specified or request is 0
            Container | maxLimitRequestRatio:{cpu:2} | {requests:{cpu:1}}      | cpu max limit to request ratio per Container is 2, but no limit is specified or limit is 0
            Pod       | max:{cpu:1}     | {limits:{cpu:600m}}                  | maximum cpu usage per Pod is 1, but limit is 1200m
            Pod       | max:{cpu:1}     | {limits:{cpu:500m}}                  | ~~
            """)
    void boundsOfPods(String type, String bound, String resources, String violation) {
        String quoted = "{'type':'" + type + "'," + quote(bound) + "}";
        assertThat(LimitRules.pod(range(quoted), pod(quote(resources))).orElse(""))
                .isEqualTo(violation);
    }

    private static String quote(String text) {
        return text.replaceAll("([A-Za-z0-9]+)", "'$1'");
    }

    @Test
    void severalViolationsAreOneMessage() {
        JsonNode range = range("{'type':'Container','min':{'cpu':'1','memory':'1Gi'}}");
        assertThat(LimitRules.pod(range, pod("{}")))
                .contains("[minimum cpu usage per Container is 1.  No request is specified, minimum memory usage per"
                        + " Container is 1Gi.  No request is specified]");
    }

    @Test
    void claimsHaveOnlyRequests() {
        JsonNode range = range("{'type':'PersistentVolumeClaim','min':{'storage':'1Gi'},'max':{'storage':'2Gi'}}");
        assertThat(LimitRules.claim(range, claim("3Gi")))
                .contains("maximum storage usage per PersistentVolumeClaim is 2Gi, but request is 3Gi");
        assertThat(LimitRules.claim(range, claim("1Mi")))
                .contains("minimum storage usage per PersistentVolumeClaim is 1Gi, but request is 1Mi");
        assertThat(LimitRules.claim(range, claim("2Gi"))).isEmpty();
    }

    private static JsonNode claim(String size) {
        return Json.read("{\"spec\":{\"resources\":{\"requests\":{\"storage\":\"" + size + "\"}}}}");
    }

    @Test
    void defaultsFillWhatIsMissing() {
        JsonNode range = range("{'type':'Container','default':{'cpu':'1','memory':'1Gi'},"
                + "'defaultRequest':{'cpu':'100m','memory':'1Mi'}}");
        ObjectNode pod = pod("{'limits':{'cpu':'2'}}");
        assertThat(LimitDefaults.apply(range, pod)).isTrue();
        assertThat(pod.at("/spec/containers/0/resources").toString())
                .isEqualTo("{'limits':{'cpu':'2','memory':'1Gi'},'requests':{'memory':'1Mi'}}".replace('\'', '"'));
        assertThat(pod.at("/metadata/annotations/kubernetes.io~1limit-ranger").asText())
                .isEqualTo("LimitRanger plugin set: memory request for container a; memory limit for container a;"
                        + " memory request for container b; memory limit for container b");
        assertThat(LimitDefaults.apply(range, pod)).as("again").isFalse();
    }
}
