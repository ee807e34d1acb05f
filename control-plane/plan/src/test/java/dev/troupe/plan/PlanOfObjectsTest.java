package dev.troupe.plan;

import static dev.troupe.plan.PlannedCluster.deployment;
import static dev.troupe.plan.PlannedCluster.findings;
import static dev.troupe.plan.PlannedCluster.message;
import static dev.troupe.plan.PlannedCluster.pods;
import static dev.troupe.plan.PlannedCluster.service;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.Resources;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Plans for manifests. */
class PlanOfObjectsTest {
    private static final String WEB = deployment("web", 3, "1", "", "");

    private final PlannedCluster cluster = new PlannedCluster();

    @AfterEach
    void close() {
        cluster.close();
    }

    @Test
    void theSameManifestsChangeNothingAndOldTroubleIsNotReported() {
        String all = WEB + service("web", "web") + deployment("huge", 1, "9", "", "") + service("huge", "huge");
        cluster.create(all);
        JsonNode report = cluster.plan(all);
        assertThat(report.findValuesAsText("result")).hasSize(4).containsOnly("unchanged");
        assertThat(pods(report)).isEmpty();
        assertThat(findings(report)).isEmpty();
    }

    @Test
    void anExportedObjectIsCreatedButDoesNotOverwriteANewerOne() {
        String exported = """
                {apiVersion: v1, kind: ConfigMap, metadata: {name: saved, uid: 0b1e7a52-0000-4000-8000-000000000001, resourceVersion: "7", creationTimestamp: "2020-01-01T00:00:00Z", managedFields: [{manager: kubectl}]}}
                """;
        assertThat(cluster.plan(exported).findValuesAsText("result")).containsExactly("created");
        cluster.create("{apiVersion: v1, kind: ConfigMap, metadata: {name: saved}}");
        assertThat(cluster.plan(exported).findValuesAsText("result")).containsExactly("refused");
    }

    @Test
    void aRemovedFieldRestartsPodsAndRecreateInterruptsTheService() {
        String recreated = deployment("db", 1, "1", "strategy: {type: Recreate}", "");
        cluster.create(deployment("web", 3, "1", "minReadySeconds: 400", "hostname: old")
                + recreated
                + service("web", "web")
                + service("db", "db"));
        JsonNode report = cluster.plan(
                deployment("web", 4, "1", "minReadySeconds: 400", "") + recreated.replace("image: one", "image: two"));
        assertThat(pods(report)).containsExactly("db restart=1 start=0 stop=0", "web restart=3 start=1 stop=0");
        assertThat(findings(report)).containsExactly("interrupted db");
    }

    @Test
    void podsWithoutANodeStopARolloutAndASelectorLosesTheEndpoints() {
        cluster.create(WEB + service("web", "web"));
        JsonNode report = cluster.plan(deployment("web", 3, "5", "", "") + service("web", "wbe"));
        assertThat(pods(report)).isEmpty();
        assertThat(findings(report)).containsExactly("no-node web", "stuck-rollout web", "no-endpoints web");
        assertThat(message(report, "no-node web")).startsWith("0/3 nodes are available: 3 Insufficient cpu.");
        assertThat(message(report, "stuck-rollout web"))
                .isEqualTo("stops with 3 of 3 pods available, 1 with the new template");
    }

    @Test
    void tellsWhatIsServedOfIngressesWhoseServiceComesLater() {
        cluster.create(
                "{apiVersion: networking.k8s.io/v1, kind: IngressClass, metadata: {name: own}, spec: {controller: troupe.dev/ingress}}");
        String ingress = """
            ---
            {apiVersion: networking.k8s.io/v1, kind: Ingress, metadata: {name: %s, annotations: {nginx.ingress.kubernetes.io/%1$s: "8"}},
             spec: {ingressClassName: own, defaultBackend: {service: {name: web, port: {number: 80}}}}}
            """;
        JsonNode report = cluster.plan(WEB
                + Stream.of("limit-rps", "limit-rate", "server-snippet")
                        .map(ingress::formatted)
                        .collect(Collectors.joining())
                + service("web", "web"));
        assertThat(report.findValuesAsText("served")).containsExactly("in full", "in part", "to nobody");
        assertThat(findings(report)).containsExactly("not-served server-snippet", "warning limit-rate");
    }

    @Test
    void aHigherPriorityPreempts() {
        cluster.create(deployment("web", 3, "3", "", ""));
        JsonNode report = cluster.plan(
                "{apiVersion: scheduling.k8s.io/v1, kind: PriorityClass, metadata: {name: high}, value: 9}\n"
                        + deployment("urgent", 1, "3", "", "priorityClassName: high"));
        assertThat(pods(report)).containsExactly("web restart=0 start=0 stop=1", "urgent restart=0 start=1 stop=0");
        assertThat(findings(report)).containsExactly("no-node web", "unavailable web", "preempted web");
        assertThat(message(report, "preempted web")).contains("Deployment shop/urgent");
    }

    @Test
    void quotasAndLimitRangesRefuseThePodsOfControllers() {
        cluster.create("""
                {apiVersion: v1, kind: ResourceQuota, metadata: {name: few}, spec: {hard: {pods: "2"}}}
                ---
                {apiVersion: v1, kind: LimitRange, metadata: {name: small}, spec: {limits: [{type: Container, min: {cpu: 500m}}]}}
                """);
        JsonNode report = cluster.plan(deployment("tiny", 1, "1m", "", "") + WEB);
        assertThat(pods(report)).containsExactly("web restart=0 start=2 stop=0");
        assertThat(message(report, "pods-refused web")).contains("exceeded quota: few");
        assertThat(message(report, "pods-refused tiny")).contains("minimum cpu usage per Container is 500m");
    }

    @Test
    void aNewNamespaceAndItsPodSecurityApplyAlsoToTheJobsOfACronJob() {
        JsonNode report =
                cluster.plan(PlannedCluster.applying(WEB + """
                ---
                apiVersion: batch/v1
                kind: CronJob
                metadata: {name: yearly}
                spec:
                  schedule: "@yearly"
                  jobTemplate: {spec: {template: {spec: {restartPolicy: Never, containers: [{name: c, image: one}]}}}}
                ---
                {apiVersion: v1, kind: Namespace, metadata: {name: strict, labels: {pod-security.kubernetes.io/enforce: restricted}}}
                """).put("namespace", "strict"), PlannedCluster.ADMIN);
        assertThat(report.findValuesAsText("result")).hasSize(3).containsOnly("created");
        assertThat(message(report, "pods-refused web")).contains("violates PodSecurity \"restricted:latest\"");
        assertThat(message(report, "pods-refused yearly")).contains("violates PodSecurity");
    }

    @Test
    void aCustomObjectIsJudgedByItsOwnVersion() {
        JsonNode report = cluster.plan("""
                {apiVersion: example.com/v2, kind: Cake, metadata: {name: good}, size: large}
                ---
                {apiVersion: example.com/v2, kind: Cake, metadata: {name: bad}, size: 1}
                ---
                apiVersion: apiextensions.k8s.io/v1
                kind: CustomResourceDefinition
                metadata: {name: cakes.example.com}
                spec:
                  group: example.com
                  scope: Namespaced
                  names: {plural: cakes, kind: Cake}
                  versions:
                  - {name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object, properties: {size: {type: integer}}}}}
                  - {name: v2, served: true, storage: false, schema: {openAPIV3Schema: {type: object, properties: {size: {type: string}}}}}
                """);
        assertThat(findings(report)).containsExactly("refused bad");
        assertThat(report.toString()).contains("must be of type string");
    }

    @Test
    void aPolicyAndADefinitionInTheInputDecideAboutTheRest() {
        JsonNode report = cluster.plan("""
                {apiVersion: example.com/v1, kind: Cake, metadata: {name: good}, size: 1}
                ---
                {apiVersion: example.com/v1, kind: Cake, metadata: {name: bad}, size: large}
                ---
                {apiVersion: example.com/v1, kind: Pie, metadata: {name: unknown}}
                ---
                {apiVersion: v1, kind: ConfigMap, metadata: {name: misspelt}, date: {}}
                ---
                apiVersion: apiextensions.k8s.io/v1
                kind: CustomResourceDefinition
                metadata: {name: cakes.example.com}
                spec:
                  group: example.com
                  scope: Namespaced
                  names: {plural: cakes, kind: Cake}
                  versions:
                  - {name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object, properties: {size: {type: integer}}}}}
                ---
                apiVersion: admissionregistration.k8s.io/v1
                kind: ValidatingAdmissionPolicy
                metadata: {name: named}
                spec:
                  matchConstraints: {resourceRules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [pods]}]}
                  validations: [{expression: "has(object.spec.hostname)", message: "needs a hostname"}]
                ---
                apiVersion: admissionregistration.k8s.io/v1
                kind: ValidatingAdmissionPolicyBinding
                metadata: {name: named}
                spec: {policyName: named, validationActions: [Deny]}
                """ + WEB + deployment("fine", 2, "1", "", "hostname: fine"));
        assertThat(findings(report))
                .containsExactly(
                        "refused bad", "refused unknown", "refused misspelt", "pods-refused web", "stuck-rollout web");
        assertThat(message(report, "pods-refused web")).contains("needs a hostname");
        assertThat(pods(report)).containsExactly("fine restart=0 start=2 stop=0");
        assertThat(cluster.list(Resources.CUSTOM_RESOURCE_DEFINITIONS)).isEmpty();
    }

    @Test
    void aPodStartsOnlyWithItsConfiguration() {
        String web = deployment("web", 1, "1", "", "volumes: [{name: v, configMap: {name: settings}}]");
        assertThat(message(cluster.plan(web), "cannot-start web")).isEqualTo("ConfigMap \"settings\" does not exist");
        cluster.create(web);
        JsonNode report = cluster.plan("{apiVersion: v1, kind: ConfigMap, metadata: {name: settings}}");
        assertThat(pods(report)).containsExactly("web restart=0 start=1 stop=0");
        assertThat(findings(report)).isEmpty();
    }

    @Test
    void statefulSetsGetVolumesAndJobsAndDaemonSetsTheirPods() {
        JsonNode report = cluster.plan("""
                {apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: other}, provisioner: example.com/disks}
                ---
                apiVersion: apps/v1
                kind: StatefulSet
                metadata: {name: db}
                spec:
                  replicas: 2
                  selector: {matchLabels: {app: db}}
                  template: {metadata: {labels: {app: db}}, spec: {containers: [{name: c, image: one}]}}
                  volumeClaimTemplates:
                  - metadata: {name: data}
                    spec: {storageClassName: other, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
                ---
                apiVersion: apps/v1
                kind: DaemonSet
                metadata: {name: agent}
                spec:
                  selector: {matchLabels: {app: agent}}
                  template: {metadata: {labels: {app: agent}}, spec: {containers: [{name: c, image: one}]}}
                ---
                apiVersion: batch/v1
                kind: Job
                metadata: {name: migrate}
                spec: {activeDeadlineSeconds: 5, template: {spec: {restartPolicy: Never, containers: [{name: c, image: one}]}}}
                """);
        assertThat(findings(report)).isEmpty();
        assertThat(pods(report))
                .containsExactly(
                        "agent restart=0 start=3 stop=0",
                        "db restart=0 start=2 stop=0",
                        "migrate restart=0 start=1 stop=0");
    }
}
