package dev.troupe.node.plan;

import dev.troupe.protocol.pod.CertificateSources;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeDevice;
import io.fabric8.kubernetes.api.model.VolumeMount;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The volumes that a node mounts: those that a container names. A new ephemeral container can add to them. */
public final class UsedVolumes {
    private UsedVolumes() {}

    public static List<Volume> of(Pod pod) {
        Set<String> names =
                Pods.allContainers(pod).stream().flatMap(UsedVolumes::names).collect(Collectors.toSet());
        return pod.getSpec().getVolumes().stream()
                .filter(volume -> names.contains(volume.getName()))
                .toList();
    }

    /** Whether one of them has a {@code podCertificate}. */
    public static boolean haveCertificate(Pod pod) {
        return of(pod).stream().anyMatch(CertificateSources::hasCertificate);
    }

    /** The pod without its other volumes. */
    public static Pod only(Pod pod) {
        List<Volume> used = of(pod);
        return used.size() == pod.getSpec().getVolumes().size()
                ? pod
                : new PodBuilder(pod).editSpec().withVolumes(used).endSpec().build();
    }

    /** The names of the volumes that a container mounts or gets as devices. */
    static Stream<String> names(Container container) {
        return Stream.concat(
                container.getVolumeMounts().stream().map(VolumeMount::getName),
                container.getVolumeDevices().stream().map(VolumeDevice::getName));
    }
}
