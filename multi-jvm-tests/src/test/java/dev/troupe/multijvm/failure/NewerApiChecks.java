package dev.troupe.multijvm.failure;

import static dev.troupe.multijvm.SeveralNodes.awaitTrue;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.apicommands.access.Credentials;
import dev.troupe.apicommands.upgrade.RemoteNodes;
import dev.troupe.multijvm.Kubectl;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** What an upgrade and the way back do with the kinds and fields that the former build does not know. */
record NewerApiChecks(Path kubeconfig) {
    private static final String RULE = """
            apiVersion: resource.k8s.io/v1
            kind: DeviceTaintRule
            metadata: {name: repair}
            spec: {deviceSelector: {driver: gpu.example.com}, taint: {key: repair, effect: NoSchedule}}
            """;

    private static final String SET = """
            apiVersion: apps/v1
            kind: StatefulSet
            metadata: {name: quick}
            spec:
              replicas: 0
              updateStrategy: {rollingUpdate: {maxUnavailable: 2}}
              selector: {matchLabels: {app: quick}}
              template: {metadata: {labels: {app: quick}}, spec: {containers: [{name: c, image: busybox:1.37}]}}
            """;

    /** With all nodes upgraded. Troupe's own bundles stay, so the former build has to bear them. */
    void areAcceptedAndHoldARollback() throws IOException {
        Kubectl kubectl = Kubectl.of(kubeconfig);
        awaitTrue(
                "Troupe publishes its two bundles",
                () -> kubectl.run("get", "clustertrustbundles", "-o", "name")
                                .lines()
                                .count()
                        == 2);
        kubectl.apply(RULE);
        kubectl.apply(SET);
        assertThat(newerObjects())
                .containsExactly(
                        "DeviceTaintRule repair",
                        "StatefulSet default/quick (spec.updateStrategy.rollingUpdate.maxUnavailable)");

        kubectl.run("delete", "devicetaintrule/repair", "statefulset/quick");
        assertThat(newerObjects()).isEmpty();
    }

    /** With one node on the former build, and a kubeconfig for another one. */
    void waitFor(String olderNode) throws IOException {
        Kubectl kubectl = Kubectl.of(kubeconfig);
        String advice = "needs Troupe 0.4.0 on all nodes; upgrade or remove " + olderNode;
        awaitTrue(
                "the new kind is refused",
                () -> kubectl.attempt(RULE, "create", "--dry-run=server", "-f", "-")
                        .err()
                        .contains(advice));
        assertThat(kubectl.attempt(SET, "apply", "-f", "-").err()).contains("maxUnavailable: left out");
        assertThat(newerObjects()).isEmpty();
        kubectl.run("delete", "statefulset/quick");
    }

    private List<String> newerObjects() throws IOException {
        try (RemoteNodes cluster = new RemoteNodes(Credentials.read(kubeconfig))) {
            return cluster.newerObjects();
        }
    }
}
