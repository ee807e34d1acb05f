package dev.troupe.api.gates;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.KindDefinition;
import dev.troupe.api.Resources;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Fields of features that are off by default. As in kube-apiserver, they are removed from objects, unless an object
 * already has them.
 */
public final class GatedFields {
    private static final List<String> POD_SPEC = List.of(
            "schedulingGroup", // GenericWorkload
            "volumes[].projected.sources[].clusterTrustBundle", // ClusterTrustBundleProjection
            "volumes[].projected.sources[].podCertificate", // PodCertificateRequest
            "containers[].lifecycle.stopSignal", // ContainerStopSignals
            "initContainers[].lifecycle.stopSignal",
            "ephemeralContainers[].lifecycle.stopSignal");

    private static final List<String> POD_STATUS = List.of(
            "status.nodeAllocatableResourceClaimStatuses", // DRANodeAllocatableResources
            "status.containerStatuses[].volumeMounts[].volumeStatus", // ImageVolumeWithDigest
            "status.initContainerStatuses[].volumeMounts[].volumeStatus",
            "status.ephemeralContainerStatuses[].volumeMounts[].volumeStatus");

    private static final List<String> DEVICE = List.of(
            "nodeAllocatableResourceMappings", // DRANodeAllocatableResources
            "attributes[].bools", // DRAListTypeAttributes
            "attributes[].ints",
            "attributes[].strings",
            "attributes[].versions");

    private static final List<FieldPath> TEMPLATE = paths("spec.template.spec.", POD_SPEC, List.of());

    private static final Map<String, List<FieldPath>> BY_RESOURCE = Map.ofEntries(
            Map.entry(Resources.PODS, paths("spec.", POD_SPEC, POD_STATUS)),
            Map.entry("podtemplates", paths("template.spec.", POD_SPEC, List.of())),
            Map.entry(Resources.REPLICA_SETS, TEMPLATE),
            Map.entry(Resources.DEPLOYMENTS, TEMPLATE),
            Map.entry(Resources.REPLICATION_CONTROLLERS, TEMPLATE),
            Map.entry(Resources.DAEMON_SETS, TEMPLATE),
            // MaxUnavailableStatefulSet
            Map.entry(
                    Resources.STATEFUL_SETS,
                    paths(
                            "spec.template.spec.",
                            POD_SPEC,
                            List.of("spec.updateStrategy.rollingUpdate.maxUnavailable"))),
            Map.entry(Resources.JOBS, TEMPLATE),
            Map.entry(Resources.CRON_JOBS, paths("spec.jobTemplate.spec.template.spec.", POD_SPEC, List.of())),
            // VolumeLimitScaling
            Map.entry(Resources.CSI_DRIVERS, paths("spec.", List.of("preventPodSchedulingIfMissing"), List.of())),
            Map.entry("resourceslices.resource.k8s.io", paths("spec.devices[].", DEVICE, List.of())),
            // CoordinatedLeaderElection
            Map.entry(Resources.LEASES, paths("spec.", List.of("strategy", "preferredHolder"), List.of())));

    private GatedFields() {}

    private static List<FieldPath> paths(String prefix, List<String> relative, List<String> others) {
        List<FieldPath> paths = new ArrayList<>();
        relative.forEach(path -> paths.add(FieldPath.of(prefix + path)));
        others.forEach(path -> paths.add(FieldPath.of(path)));
        return List.copyOf(paths);
    }

    /**
     * Removes fields that the object may not add.
     *
     * @param before the current object, null for a new one
     * @return warnings for the client, which has no other sign of the removal
     */
    public static List<String> drop(KindDefinition kind, @Nullable JsonNode before, ObjectNode next) {
        List<String> dropped = new ArrayList<>();
        for (FieldPath path : BY_RESOURCE.getOrDefault(kind.resource(), List.of())) {
            if (path.isIn(next) && (before == null || !path.isIn(before))) {
                path.remove(next);
                dropped.add(path + ": left out, because its feature is off by default in Kubernetes 1.36");
            }
        }
        return dropped;
    }
}
