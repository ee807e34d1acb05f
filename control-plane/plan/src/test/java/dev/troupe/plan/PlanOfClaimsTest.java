package dev.troupe.plan;

import static dev.troupe.plan.PlannedCluster.ADMIN;
import static dev.troupe.plan.PlannedCluster.deployment;
import static dev.troupe.plan.PlannedCluster.findings;
import static dev.troupe.plan.PlannedCluster.message;
import static dev.troupe.plan.PlannedCluster.ofNodes;
import static dev.troupe.plan.PlannedCluster.pods;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Plans for pods with devices. The claim controller, the scheduler and the API's rules are the real ones. */
class PlanOfClaimsTest {
    private static final String CLASS = """
            ---
            apiVersion: rbac.authorization.k8s.io/v1
            kind: ClusterRole
            metadata: {name: allocate}
            rules: [{apiGroups: [resource.k8s.io], resources: [resourceclaims/binding], verbs: [patch]}]
            ---
            apiVersion: rbac.authorization.k8s.io/v1
            kind: ClusterRoleBinding
            metadata: {name: allocate}
            roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: allocate}
            subjects:
            - {kind: User, name: "system:kube-scheduler"}
            - {kind: Group, name: "system:serviceaccounts:kube-system"}
            ---
            apiVersion: resource.k8s.io/v1
            kind: DeviceClass
            metadata: {name: gpu}
            spec:
              extendedResourceName: example.com/gpu
              selectors: [{cel: {expression: "device.driver == 'gpu.example.com'"}}]
              config: [{opaque: {driver: gpu.example.com, parameters: {mode: fast}}}]
            ---
            apiVersion: resource.k8s.io/v1
            kind: ResourceClaimTemplate
            metadata: {name: gpu}
            spec: {spec: {devices: {requests: [{name: r, exactly: {deviceClassName: gpu}}]}}}
            """;

    private final PlannedCluster cluster = new PlannedCluster();

    @AfterEach
    void close() {
        cluster.close();
    }

    private static String slice(String node, String devices) {
        return """
                ---
                apiVersion: resource.k8s.io/v1
                kind: ResourceSlice
                metadata: {name: %1$s}
                spec: {driver: gpu.example.com, nodeName: %1$s, pool: {name: %1$s, generation: 1, resourceSliceCount: 1}, devices: [%2$s]}
                """.formatted(node, devices);
    }

    @Test
    void aDrainFindsDevicesForOnlySomePods() {
        cluster.create(CLASS + slice("node-1", "{name: a}, {name: b}"));
        cluster.create(
                deployment("train", 2, "1m", "", "resourceClaims: [{name: gpu, resourceClaimTemplateName: gpu}]"));
        cluster.create(slice("node-2", "{name: a, bindingConditions: [Attached], bindingFailureConditions: [Broken]}"));
        JsonNode report = cluster.plan(ofNodes("drain", "node-1"), ADMIN);
        assertThat(pods(report)).containsExactly("train restart=1 start=0 stop=1");
        assertThat(message(report, "no-node train")).contains("cannot allocate all claims");
    }

    @Test
    void podsOfASharedClaimMoveWhenTheLastHasLeft() {
        cluster.create(CLASS
                + slice("node-1", "{name: a, allowMultipleAllocations: true, capacity: {memory: {value: 8Gi}}}") + """
                ---
                apiVersion: resource.k8s.io/v1
                kind: ResourceClaim
                metadata: {name: shared}
                spec: {devices: {requests: [{name: r, exactly: {deviceClassName: gpu}}]}}
                """);
        cluster.create(deployment("serve", 3, "1m", "", "resourceClaims: [{name: gpu, resourceClaimName: shared}]"));
        cluster.create(slice("node-2", "{name: a}"));
        JsonNode report = cluster.plan(ofNodes("drain", "node-1"), ADMIN);
        assertThat(pods(report)).containsExactly("serve restart=3 start=0 stop=0");
        assertThat(findings(report)).doesNotContain("no-node serve");
    }

    @Test
    void anExtendedResourceComesFromTheDevicesOfAnotherNode() {
        cluster.create(CLASS + slice("node-1", "{name: a}") + """
                ---
                apiVersion: apps/v1
                kind: Deployment
                metadata: {name: plain}
                spec:
                  selector: {matchLabels: {app: plain}}
                  template:
                    metadata: {labels: {app: plain}}
                    spec: {containers: [{name: c, image: one, resources: {limits: {example.com/gpu: 1}}}]}
                """);
        cluster.create(slice("node-2", "{name: a}"));
        assertThat(pods(cluster.plan(ofNodes("drain", "node-1"), ADMIN)))
                .containsExactly("plain restart=1 start=0 stop=0");
    }

    @Test
    void aDrainFindsNoDeviceThatARuleTaints() {
        cluster.create(CLASS + slice("node-1", "{name: a}"));
        cluster.create(
                deployment("train", 1, "1m", "", "resourceClaims: [{name: gpu, resourceClaimTemplateName: gpu}]"));
        cluster.create(slice("node-2", "{name: a}") + """
                ---
                apiVersion: resource.k8s.io/v1
                kind: DeviceTaintRule
                metadata: {name: repair}
                spec: {deviceSelector: {pool: node-2}, taint: {key: repair, effect: NoSchedule}}
                """);
        assertThat(message(cluster.plan(ofNodes("drain", "node-1"), ADMIN), "no-node train"))
                .contains("cannot allocate all claims");
    }
}
