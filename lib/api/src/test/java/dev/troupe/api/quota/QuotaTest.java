package dev.troupe.api.quota;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.validation.Manifests;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class QuotaTest {
    private static final Instant NOW = Instant.parse("2030-01-01T00:00:00Z");
    private static final String SMALL = "{requests: {cpu: 100m, memory: 1Mi}, limits: {cpu: '1', memory: 1Gi}}";

    private static String usage(String resource, String object) {
        return Quota.text(Usage.of(resource, Manifests.object(object), DeviceUsage.Related.NONE, NOW));
    }

    private static String pod(String resources, String fields) {
        return "{spec: {containers: [{name: a, resources: " + resources + "}]}, " + fields + "}";
    }

    @Test
    void podsUseTheirRequestsAndLimits() {
        assertThat(usage("pods", pod(SMALL, "")))
                .isEqualTo("count/pods=1,cpu=100m,limits.cpu=1,limits.memory=1Gi,memory=1Mi,pods=1,requests.cpu=100m,"
                        + "requests.memory=1Mi");
        assertThat(usage("pods", pod("{requests: {example.com/gpu: 2, hugepages-2Mi: 4Mi}}", "")))
                .isEqualTo("count/pods=1,hugepages-2Mi=4Mi,pods=1,requests.example.com/gpu=2,"
                        + "requests.hugepages-2Mi=4Mi");
        assertThat(usage("pods", "{spec: {overhead: {cpu: 10m}, containers: [{resources: {requests: {cpu: 90m}}}]}}"))
                .isEqualTo("count/pods=1,cpu=100m,pods=1,requests.cpu=100m");
    }

    @Test
    void finishedPodsAreFree() {
        assertThat(usage("pods", pod(SMALL, "status: {phase: Succeeded}"))).isEqualTo("count/pods=1");
        String deleted = "metadata: {deletionGracePeriodSeconds: 30, deletionTimestamp: '";
        assertThat(usage("pods", pod("{}", deleted + "2029-12-31T23:59:31Z'}"))).isEqualTo("count/pods=1,pods=1");
        assertThat(usage("pods", pod("{}", deleted + "2029-12-31T23:59:29Z'}"))).isEqualTo("count/pods=1");
    }

    @Test
    void aResizeCountsTheLargerAmountUntilItIsDone() {
        String status = "status: {containerStatuses: [{name: a, allocatedResources: {cpu: '1'}}]}";
        assertThat(usage("pods", pod("{requests: {cpu: 500m}}", status))).contains("requests.cpu=1");
        assertThat(usage("pods", pod("{requests: {cpu: '2'}}", status))).contains("requests.cpu=2");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            type: ClusterIP, ports: [{port: 1}]      | count/services=1,services=1
            type: NodePort, ports: [{port: 1}, {port: 2}] | count/services=1,services=1,services.nodeports=2
            type: LoadBalancer, ports: [{port: 1}]   | count/services=1,services=1,services.loadbalancers=1,services.nodeports=1
            type: LoadBalancer, allocateLoadBalancerNodePorts: false, ports: [{port: 1}] | count/services=1,services=1,services.loadbalancers=1
            """)
    void servicesUseNodePorts(String spec, String used) {
        assertThat(usage("services", "{spec: {" + spec + "}}")).isEqualTo(used);
    }

    @Test
    void volumeClaimsCountForTheirClass() {
        assertThat(usage(
                        "persistentvolumeclaims",
                        "{spec: {storageClassName: gold, resources: {requests: {storage: 1Gi}}}}"))
                .isEqualTo("count/persistentvolumeclaims=1,"
                        + "gold.storageclass.storage.k8s.io/persistentvolumeclaims=1,"
                        + "gold.storageclass.storage.k8s.io/requests.storage=1Gi,persistentvolumeclaims=1,"
                        + "requests.storage=1Gi");
    }

    @Test
    void otherObjectsAreCounted() {
        assertThat(usage("configmaps", "{}")).isEqualTo("configmaps=1,count/configmaps=1");
        assertThat(usage("deployments.apps", "{}")).isEqualTo("count/deployments.apps=1");
    }

    private static Quota quota(String spec) {
        return Quota.of(Manifests.object("{metadata: {name: q}, spec: {" + spec + "}}"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            scopes: [Terminating]    | activeDeadlineSeconds: 5 | true
            scopes: [Terminating]    | hostNetwork: true        | false
            scopes: [NotTerminating] | hostNetwork: true        | true
            scopes: [BestEffort]     | containers: [{name: a}]  | true
            scopes: [BestEffort]     | containers: [{resources: {limits: {cpu: '1'}}}] | false
            scopes: [NotBestEffort]  | containers: [{resources: {limits: {cpu: '1'}}}] | true
            scopes: [PriorityClass]  | priorityClassName: high  | true
            scopes: [PriorityClass]  | hostNetwork: true        | false
            scopes: [CrossNamespacePodAffinity] | affinity: {podAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{namespaces: [x]}]}} | true
            scopes: [CrossNamespacePodAffinity] | affinity: {podAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: x}]}} | false
            scopeSelector: {matchExpressions: [{scopeName: PriorityClass, operator: In, values: [high]}]} | priorityClassName: high | true
            scopeSelector: {matchExpressions: [{scopeName: PriorityClass, operator: NotIn, values: [high]}]} | priorityClassName: high | false
            scopeSelector: {matchExpressions: [{scopeName: PriorityClass, operator: DoesNotExist}]} | hostNetwork: true | true
            """)
    void scopesSelectPods(String scopes, String podSpec, boolean counts) {
        JsonNode pod = Manifests.object("{spec: {" + podSpec + "}}");
        assertThat(quota("hard: {pods: '5'}, " + scopes)
                        .share("pods", pod, DeviceUsage.Related.NONE, NOW)
                        .isEmpty())
                .isEqualTo(!counts);
    }

    @Test
    void scopedQuotasCountNothingElse() {
        Quota scoped = quota("hard: {count/configmaps: '5'}, scopes: [Terminating]");
        assertThat(scoped.share("configmaps", Manifests.object("{}"), DeviceUsage.Related.NONE, NOW))
                .isEmpty();
    }

    @Test
    void containersMustSpecifyLimitedCpuAndMemory() {
        Quota quota = quota("hard: {limits.cpu: '1', requests.memory: '1', ephemeral-storage: '1'}");
        JsonNode pod =
                Manifests.object("{spec: {containers: [{name: b}, {name: a, resources: {limits: {cpu: '1'}}}]}}");
        assertThat(quota.missing("pods", pod)).isEqualTo("limits.cpu for: b; requests.memory for: a,b");
        assertThat(quota.missing("configmaps", pod)).isEmpty();
    }
}
