package dev.troupe.protocol.pod;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodCertificateProjection;
import io.fabric8.kubernetes.api.model.PodIP;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeProjection;
import java.util.List;
import java.util.stream.Stream;

/** What the agent and the volumes both need to know about the sources {@code podCertificate} and {@code clusterTrustBundle}. */
public final class CertificateSources {
    private CertificateSources() {}

    /** Returns the sources of a projected volume, and none for other volumes. */
    public static List<VolumeProjection> of(Volume volume) {
        return volume.getProjected() == null ? List.of() : volume.getProjected().getSources();
    }

    public static boolean hasCertificate(Volume volume) {
        return of(volume).stream().anyMatch(source -> source.getPodCertificate() != null);
    }

    public static boolean hasTrustBundle(Volume volume) {
        return of(volume).stream().anyMatch(source -> source.getClusterTrustBundle() != null);
    }

    /** Returns the paths of the files of such a source, and none for other sources. */
    public static List<String> paths(VolumeProjection source) {
        if (source.getClusterTrustBundle() != null) {
            return List.of(source.getClusterTrustBundle().getPath());
        }
        PodCertificateProjection certificate = source.getPodCertificate();
        if (certificate == null) {
            return List.of();
        }
        return Stream.of(
                        certificate.getCredentialBundlePath(),
                        certificate.getKeyPath(),
                        certificate.getCertificateChainPath())
                .filter(path -> path != null && !path.isEmpty())
                .toList();
    }

    /** Returns the addresses that a signer sees, which are those in the pod's status. */
    public static List<String> addresses(Pod pod) {
        if (pod.getStatus() == null) {
            return List.of();
        }
        return pod.getStatus().getPodIPs().stream().map(PodIP::getIp).toList();
    }
}
