package dev.troupe.api.validation;

import static dev.troupe.api.validation.Manifests.object;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.KindDefinition;
import dev.troupe.api.Kinds;
import dev.troupe.api.defaults.Defaults;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The texts are kube-apiserver's. */
class ObjectWarningsTest {
    private static List<String> create(String resource, String yaml) {
        KindDefinition kind = Kinds.builtIn().get(resource);
        ObjectNode tree = object(yaml);
        Defaults.apply(kind, tree);
        return ObjectWarnings.create(kind, tree);
    }

    private static String pod(String container, String spec, String annotations) {
        return "{metadata: {name: a, annotations: {" + annotations + "}}, spec: {containers: [{name: c, image: x"
                + (container.isEmpty() ? "" : ", " + container) + "}]" + (spec.isEmpty() ? "" : ", " + spec) + "}}";
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '\0', textBlock = """
            env: [{name: A, value: x}, {name: A, value: y}] | spec.containers[0].env[1]: hides previous definition of "A", which may be dropped when using apply
            ports: [{containerPort: 80}, {containerPort: 80, name: x}] | spec.containers[0].ports[1]: duplicate port definition with spec.containers[0].ports[0]
            ports: [{containerPort: 80}, {containerPort: 80, hostPort: 1}] | spec.containers[0].ports[1]: overlapping port definition with spec.containers[0].ports[0]
            ports: [{containerPort: 80, hostIP: 1.2.3.4}] | spec.containers[0].ports[0]: hostIP set without hostPort: {Name: HostPort:0 ContainerPort:80 Protocol:TCP HostIP:1.2.3.4}
            env: [{name: A, value: x}, {name: A, valueFrom: {fieldRef: {fieldPath: metadata.name}}}] | spec.containers[0].env[1]: hides previous definition of "A", which may be dropped when using apply
            ports: [{containerPort: 80, name: x}, {containerPort: 81, name: x}] | spec.containers[0].ports[1]: duplicate port name "x" with spec.containers[0].ports[0], services and probes that select ports by name will use spec.containers[0].ports[0]
            resources: {limits: {ephemeral-storage: 1500m}, requests: {ephemeral-storage: 1}} | spec.containers[0].resources.limits[ephemeral-storage]: fractional byte value "1500m" is invalid, must be an integer
            resources: {requests: {memory: 100m}} | spec.containers[0].resources.requests[memory]: fractional byte value "100m" is invalid, must be an integer
            """)
    void aboutContainers(String container, String warning) {
        assertThat(create("pods", pod(container, "", ""))).containsExactly(warning);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '\0', textBlock = """
            nodeSelector: {beta.kubernetes.io/os: linux} | spec.nodeSelector[beta.kubernetes.io/os]: deprecated since v1.14; use "kubernetes.io/os" instead
            volumes: [{name: g, gitRepo: {repository: x}}] | spec.volumes[0].gitRepo: deprecated in v1.11, and disabled by default in v1.33+
            volumes: [{name: v, secret: {secretName: s, items: [{key: a, path: p}, {key: b, path: p/q}]}}] | volume "v" (Secret "s"): overlapping paths: "p/q" with "p"
            volumes: [{name: v, projected: {sources: [{configMap: {name: s, items: [{key: a, path: p}]}}, {secret: {name: t, items: [{key: b, path: p/}]}}]}}] | volume "v" (Projected): overlapping paths: "p" (Secret "t") with "p" (ConfigMap "s")
            nodeSelector: {beta.kubernetes.io/arch: amd64} | spec.nodeSelector[beta.kubernetes.io/arch]: deprecated since v1.14; use "kubernetes.io/arch" instead
            nodeSelector: {beta.kubernetes.io/instance-type: a} | spec.nodeSelector[beta.kubernetes.io/instance-type]: deprecated since v1.17; use "node.kubernetes.io/instance-type" instead
            nodeSelector: {failure-domain.beta.kubernetes.io/zone: a} | spec.nodeSelector[failure-domain.beta.kubernetes.io/zone]: deprecated since v1.17; use "topology.kubernetes.io/zone" instead
            nodeSelector: {node-role.kubernetes.io/master: a} | spec.nodeSelector[node-role.kubernetes.io/master]: use "node-role.kubernetes.io/control-plane" instead
            affinity: {nodeAffinity: {requiredDuringSchedulingIgnoredDuringExecution: {nodeSelectorTerms: [{matchExpressions: [{key: beta.kubernetes.io/os, operator: Exists}]}]}}} | spec.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms[0].matchExpressions[0].key: beta.kubernetes.io/os is deprecated since v1.14; use "kubernetes.io/os" instead
            affinity: {podAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: a}]}} | spec.affinity.podAffinity.requiredDuringSchedulingIgnoredDuringExecution[0].labelSelector: a null labelSelector results in matching no pod
            affinity: {podAntiAffinity: {preferredDuringSchedulingIgnoredDuringExecution: [{weight: 1, podAffinityTerm: {topologyKey: a}}]}} | spec.affinity.podAntiAffinity.preferredDuringSchedulingIgnoredDuringExecution[0].podAffinityTerm.labelSelector: a null labelSelector results in matching no pod
            volumes: [{name: g, glusterfs: {endpoints: a, path: b}}] | spec.volumes[0].glusterfs: deprecated in v1.25, non-functional in v1.26+
            volumes: [{name: g, rbd: {image: a, monitors: [b]}}] | spec.volumes[0].rbd: deprecated in v1.28, non-functional in v1.31+
            volumes: [{name: g, cephfs: {monitors: [b]}}] | spec.volumes[0].cephfs: deprecated in v1.28, non-functional in v1.31+
            volumes: [{name: e, ephemeral: {volumeClaimTemplate: {spec: {resources: {requests: {storage: 100m}}}}}}] | spec.volumes[0].ephemeral.volumeClaimTemplate.spec.resources.requests[storage]: fractional byte value "100m" is invalid, must be an integer
            hostAliases: [{ip: 10.0.0.1}, {ip: 10.0.0.1}] | spec.hostAliases[1].ip: duplicate ip "10.0.0.1"
            imagePullSecrets: [{name: ""}] | spec.imagePullSecrets[0].name: invalid empty name ""
            overhead: {memory: 1500m} | spec.overhead[memory]: fractional byte value "1500m" is invalid, must be an integer
            imagePullSecrets: [{name: a}, {name: a}] | spec.imagePullSecrets[1].name: duplicate name "a"
            topologySpreadConstraints: [{maxSkew: 1, topologyKey: a}] | spec.topologySpreadConstraints[0].labelSelector: a null labelSelector results in matching no pod
            hostAliases: [{ip: "2001:DB8:0:0::1"}] | spec.hostAliases[0].ip: IPv6 address "2001:DB8:0:0::1" should be in RFC 5952 canonical format ("2001:db8::1")
            """)
    void aboutPods(String spec, String warning) {
        assertThat(create("pods", pod("", spec, ""))).containsExactly(warning);
    }

    /** A pod gets 1 instead. */
    @Test
    void aboutANegativeGracePeriodInATemplate() {
        assertThat(create("podtemplates", "{template: {spec: {terminationGracePeriodSeconds: -1}}}"))
                .containsExactly("template.spec.terminationGracePeriodSeconds: must be >= 0; negative values are"
                        + " invalid and will be treated as 1");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '\0', textBlock = """
            services | {metadata: {name: a}, spec: {externalIPs: [10.0.0.1]}} | spec.externalIPs is deprecated and may no longer be implemented in some clusters
            services | {metadata: {name: a}, spec: {clusterIP: None, sessionAffinity: ClientIP}} | spec.SessionAffinity is ignored for headless services
            services | {metadata: {name: a}, spec: {trafficDistribution: PreferClose}} | spec.trafficDistribution: "PreferClose" is deprecated; use "PreferSameZone"
            ingresses.networking.k8s.io | {metadata: {name: a}, spec: {ingressClassName: troupe, defaultBackend: {resource: {kind: A, name: a}}}} | spec: the class troupe leads to Services only, not to other resources
            networkpolicies.networking.k8s.io | {metadata: {name: a}, spec: {ingress: [{from: [{ipBlock: {cidr: 10.0.0.1/8}}]}]}} | spec.ingress[0].from[0].ipBlock.cidr: CIDR value "10.0.0.1/8" is ambiguous in this context (should be "10.0.0.0/8" or "10.0.0.1/32"?)
            services | {metadata: {name: a}, spec: {externalName: x}} | spec.externalName is ignored when spec.type is not "ExternalName"
            services | {metadata: {name: a}, spec: {type: ExternalName, externalName: x, externalIPs: [10.0.0.1]}} | spec.externalIPs is ignored when spec.type is "ExternalName"
            services | {metadata: {name: a}, spec: {clusterIP: None, externalIPs: [10.0.0.1]}} | spec.externalIPs is ignored for headless services
            services | {metadata: {name: a, annotations: {service.kubernetes.io/topology-aware-hints: auto}}, spec: {}} | annotation service.kubernetes.io/topology-aware-hints is deprecated, please use service.kubernetes.io/topology-mode instead
            nodes | {metadata: {name: a}, spec: {externalID: x}} | spec.externalID: this field is deprecated, and is unused by Kubernetes
            persistentvolumes | {metadata: {name: a, annotations: {volume.beta.kubernetes.io/storage-class: x}}, spec: {}} | metadata.annotations[volume.beta.kubernetes.io/storage-class]: deprecated since v1.8; use "storageClassName" attribute instead
            persistentvolumes | {metadata: {name: a, annotations: {volume.beta.kubernetes.io/mount-options: x}}, spec: {}} | metadata.annotations[volume.beta.kubernetes.io/mount-options]: deprecated since v1.31; use "mountOptions" attribute instead
            persistentvolumes | {metadata: {name: a}, spec: {persistentVolumeReclaimPolicy: Recycle}} | spec.persistentVolumeReclaimPolicy: The Recycle reclaim policy is deprecated. Instead, the recommended approach is to use dynamic provisioning.
            persistentvolumes | {metadata: {name: a}, spec: {nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: beta.kubernetes.io/os, operator: Exists}]}]}}}} | spec.nodeAffinity.required.nodeSelectorTerms[0].matchExpressions[0].key: beta.kubernetes.io/os is deprecated since v1.14; use "kubernetes.io/os" instead
            persistentvolumes | {metadata: {name: a}, spec: {storageos: {}}} | spec.storageOS: deprecated in v1.22, non-functional in v1.25+
            persistentvolumeclaims | {metadata: {name: a, annotations: {volume.beta.kubernetes.io/storage-class: x}}, spec: {}} | metadata.annotations[volume.beta.kubernetes.io/storage-class]: deprecated since v1.8; use "storageClassName" attribute instead
            persistentvolumeclaims | {metadata: {name: a}, spec: {resources: {requests: {storage: 1500m}}}} | spec.resources.requests[storage]: fractional byte value "1500m" is invalid, must be an integer
            statefulsets.apps | {metadata: {name: a}, spec: {template: {}, volumeClaimTemplates: [{spec: {resources: {limits: {storage: 1500m}}}}]}} | spec.volumeClaimTemplates[0].resources.limits[storage]: fractional byte value "1500m" is invalid, must be an integer
            storageclasses.storage.k8s.io | {metadata: {name: a}, provisioner: x, allowedTopologies: [{matchLabelExpressions: [{key: failure-domain.beta.kubernetes.io/zone, values: [a]}]}]} | allowedTopologies[0].matchLabelExpressions[0].key: deprecated since v1.17; use "topology.kubernetes.io/zone" instead
            csistoragecapacities.storage.k8s.io | {metadata: {name: a}, storageClassName: x, nodeTopology: {matchLabels: {beta.kubernetes.io/os: linux}}} | nodeTopology.matchLabels.beta.kubernetes.io/os: deprecated since v1.14; use "kubernetes.io/os" instead
            runtimeclasses.node.k8s.io | {metadata: {name: a}, handler: x, scheduling: {nodeSelector: {beta.kubernetes.io/arch: amd64}}} | scheduling.nodeSelector: deprecated since v1.14; use "kubernetes.io/arch" instead
            serviceaccounts | {metadata: {name: a, annotations: {kubernetes.io/enforce-mountable-secrets: "true"}}} | metadata.annotations[kubernetes.io/enforce-mountable-secrets]: deprecated in v1.32+; prefer separate namespaces to isolate access to mounted secrets
            ingresses.networking.k8s.io | {metadata: {name: a, annotations: {kubernetes.io/ingress.class: x}}} | annotation "kubernetes.io/ingress.class" is deprecated, please use 'spec.ingressClassName' instead
            statefulsets.apps | {metadata: {name: a}, spec: {revisionHistoryLimit: -1}} | spec.revisionHistoryLimit: a negative value retains all historical revisions; a value >= 0 is recommended
            resourcequotas | {metadata: {name: a}, spec: {hard: {requests.cpu: 1, limits.cpu: 1, memory: 2Gi, limits.memory: 1024Mi}}} | ResourceQuota memory (2Gi) should be less than limits.memory (1Gi)
            csidrivers.storage.k8s.io | {metadata: {name: a}, spec: {tokenRequests: [{audience: x}]}} | spec.serviceAccountTokenInSecrets is unset; if supported by this CSI driver, set to true to prevent possible logging of tokens in volume attributes
            resourceslices.resource.k8s.io | {metadata: {name: a}, spec: {driver: GPU.example.com}} | spec.driver: driver names should be lowercase; "GPU.example.com" contains uppercase characters
            deployments.apps | {metadata: {name: a}, spec: {template: {spec: {nodeSelector: {app.kubernetes.io/created-by: x}}}}} | spec.template.spec.nodeSelector[app.kubernetes.io/created-by]: deprecated since v1.9
            """)
    void aboutOtherKinds(String resource, String yaml, String warning) {
        assertThat(create(resource, yaml)).containsExactly(warning);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '\0', textBlock = """
            scheduler.alpha.kubernetes.io/critical-pod | non-functional in v1.16+; use the "priorityClassName" field instead
            security.alpha.kubernetes.io/sysctls | non-functional in v1.11+; use the "sysctls" field instead
            security.alpha.kubernetes.io/unsafe-sysctls | non-functional in v1.11+; use the "sysctls" field instead
            seccomp.security.alpha.kubernetes.io/pod | non-functional in v1.27+; use the "seccompProfile" field instead
            container.seccomp.security.alpha.kubernetes.io/c | non-functional in v1.27+; use the "seccompProfile" field instead
            """)
    void aboutAnnotationsOfPods(String annotation, String warning) {
        assertThat(create("pods", pod("", "", annotation + ": x")))
                .containsExactly("metadata.annotations[" + annotation + "]: " + warning);
    }

    @Test
    void aVariableMayBuildOnTheOneBefore() {
        String path = "env: [{name: PATH, value: /a}, {name: PATH, value: \"$(PATH):/b\"}]";
        assertThat(create("pods", pod(path, "", ""))).isEmpty();
    }

    @Test
    void theAnnotationOfAppArmorIsToBecomeTheField() {
        KindDefinition pods = Kinds.builtIn().get("pods");
        String annotation = "container.apparmor.security.beta.kubernetes.io/c";
        assertThat(ObjectWarnings.sent(pods, object(pod("", "", annotation + ": runtime/default"))))
                .containsExactly("metadata.annotations[" + annotation
                        + "]: deprecated since v1.30; use the \"appArmorProfile\" field instead");
        String same = "securityContext: {appArmorProfile: {type: RuntimeDefault}}";
        assertThat(ObjectWarnings.sent(pods, object(pod("", same, annotation + ": runtime/default"))))
                .isEmpty();
        assertThat(ObjectWarnings.sent(pods, object(pod(same, "", annotation + ": runtime/default"))))
                .isEmpty();
    }

    @Test
    void aDeploymentIsSpokenOfAgainOnlyWhenItsSpecChanges() {
        KindDefinition deployments = Kinds.builtIn().get("deployments.apps");
        ObjectNode old = object(
                "{metadata: {name: a}, spec: {template: {spec: {nodeSelector: {beta.kubernetes.io/os: linux}}}}}");
        ObjectNode next = old.deepCopy();
        assertThat(ObjectWarnings.update(deployments, old, next)).isEmpty();
        ((ObjectNode) next.get("spec")).put("replicas", 3);
        assertThat(ObjectWarnings.update(deployments, old, next)).hasSize(1);
    }

    @Test
    void aCronJobMayKeepTheTimeZoneInItsSchedule() {
        ObjectNode old = object("{metadata: {name: a}, spec: {schedule: \"TZ=UTC 0 1 * * *\"}}");
        assertThat(ObjectWarnings.update(Kinds.builtIn().get("cronjobs.batch"), old, old.deepCopy()))
                .singleElement()
                .asString()
                .startsWith("cannot use TZ or CRON_TZ in spec.spec.schedule, use timeZone instead");
    }

    @Test
    void aCsiDriverIsSpokenOfAgainOnlyWhenItsTokenRequestsChange() {
        KindDefinition drivers = Kinds.builtIn().get("csidrivers.storage.k8s.io");
        ObjectNode old = object("{metadata: {name: a}, spec: {tokenRequests: [{audience: x}]}}");
        assertThat(ObjectWarnings.update(drivers, old, old.deepCopy())).isEmpty();
        ObjectNode next = object("{metadata: {name: a}, spec: {tokenRequests: [{audience: y}]}}");
        assertThat(ObjectWarnings.update(drivers, old, next)).hasSize(1);
    }
}
