package dev.troupe.node.pod;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.node.plan.UsedVolumes;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.pod.CertificateSources;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * A pod as the API has it, parsed once.
 *
 * @param status its status as a tree; missing if it has none
 */
public record PodObject(StoredObject stored, JsonNode status, Pod pod) {

    public static PodObject of(StoredObject stored) {
        ObjectNode tree = stored.tree();
        return new PodObject(stored, tree.path("status"), Json.as(tree, Pod.class));
    }

    /** Returns the pod, or nothing if it cannot be read; the agent reports that. For work on all pods that may leave one alone. */
    public static Stream<Pod> readable(StoredObject stored) {
        try {
            return Stream.of(stored.as(Pod.class));
        } catch (RuntimeException | StackOverflowError unreadable) {
            return Stream.empty();
        }
    }

    /** Whether the pod has certificates, and its addresses differ. */
    boolean needsOtherCertificatesThan(Pod before) {
        return !CertificateSources.addresses(pod).equals(CertificateSources.addresses(before))
                && UsedVolumes.haveCertificate(pod);
    }

    /** Whether a volume shows labels or annotations to the pod's containers, and these differ. */
    boolean showsOtherMetadataThan(Pod before) {
        boolean shows = pod.getSpec().getVolumes().stream()
                .anyMatch(volume -> volume.getDownwardAPI() != null || volume.getProjected() != null);
        return shows
                && !(Objects.equals(
                                pod.getMetadata().getLabels(),
                                before.getMetadata().getLabels())
                        && Objects.equals(
                                pod.getMetadata().getAnnotations(),
                                before.getMetadata().getAnnotations()));
    }
}
