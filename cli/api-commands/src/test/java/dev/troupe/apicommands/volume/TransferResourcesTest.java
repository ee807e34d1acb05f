package dev.troupe.apicommands.volume;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.codec.YamlDocuments;
import dev.troupe.api.limits.LimitRules;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TransferResourcesTest {
    private static JsonNode yaml(String text) {
        return YamlDocuments.one(text.getBytes(StandardCharsets.UTF_8));
    }

    private static JsonNode fit(String limits, String quota) {
        ObjectNode pod = (ObjectNode) yaml("spec: {containers: [{name: main}]}");
        JsonNode range = yaml("metadata: {name: r}\nspec: {limits: [" + limits + "]}");
        JsonNode used = yaml("metadata: {name: q}\nstatus: {used: {limits.memory: 1Gi}}\nspec: {" + quota + "}");
        TransferResources.fit(pod, List.of(range), List.of(used));
        assertThat(LimitRules.pod(range, pod)).isEmpty();
        return pod.at("/spec/containers/0/resources");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            '' | '' | memory | 32Mi | 512Mi
            '' | '' | ephemeral-storage | '' | ''
            {type: Container, min: {memory: 64Mi}} | '' | memory | 64Mi | 512Mi
            {type: Container, min: {memory: 64Mi}}, {type: Pod, min: {memory: 1Gi}} | '' | memory | 1Gi | 1Gi
            {type: Pod, max: {cpu: 50m}} | '' | cpu | 50m | 50m
            {type: PersistentVolumeClaim, min: {memory: 1Gi}} | '' | memory | 32Mi | 512Mi
            {type: Pod, maxLimitRequestRatio: {cpu: 1.1}} | '' | cpu | 250m | 250m
            {type: Container, maxLimitRequestRatio: {memory: 8}} | '' | memory | 32Mi | 256Mi
            {type: Container, maxLimitRequestRatio: {cpu: 2}} | hard: {cpu: 30m} | cpu | 30m | 60m
            {type: Pod, max: {ephemeral-storage: 10Mi}} | '' | ephemeral-storage | 1Mi | 10Mi
            '' | hard: {requests.ephemeral-storage: 1Gi} | ephemeral-storage | 1Mi | 64Mi
            '' | hard: {limits.memory: 1048Mi} | memory | 24Mi | 24Mi
            '' | hard: {requests.cpu: 0} | cpu | 0 | 1
            '' | scopes: [NotBestEffort], hard: {limits.cpu: 200m} | cpu | 100m | 200m
            '' | scopes: [Terminating], hard: {limits.cpu: 0} | cpu | 100m | 1
            """)
    void fitsTheRules(String limits, String quota, String resource, String request, String limit) {
        JsonNode resources = fit(limits, quota);
        assertThat(resources.path("requests").path(resource).asText()).isEqualTo(request);
        assertThat(resources.path("limits").path(resource).asText()).isEqualTo(limit);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {type: Pod, max: {memory: 4Mi}} | '' | it needs a limit of 16Mi, but the LimitRange r allows at most 4Mi
            '' | hard: {limits.memory: 1Mi} | but the ResourceQuota q has 0 of limits.memory left
            {type: Pod, min: {cpu: 1}} | hard: {cpu: 500m} | r demands at least 1, but the ResourceQuota q has 500m of cpu left
            {type: Pod, maxLimitRequestRatio: {memory: 2}} | hard: {memory: 1Mi} | 2 times the request, but the ResourceQuota q has 1Mi
            """)
    void namesTheRulesThatLeaveNoRoom(String limits, String quota, String cause) {
        assertThatThrownBy(() -> fit(limits, quota)).hasMessageContaining(cause);
    }
}
