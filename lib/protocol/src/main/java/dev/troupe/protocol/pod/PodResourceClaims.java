package dev.troupe.protocol.pod;

import dev.troupe.api.view.PodResourceClaimView;
import dev.troupe.api.view.PodView;
import dev.troupe.protocol.object.StoredObject;
import java.util.LinkedHashSet;
import java.util.Set;

/** The ResourceClaims of a pod, and the names by which Kubernetes' components recognize them. */
public final class PodResourceClaims {
    /** Keeps an allocated claim. The scheduler adds it, and the claim controller removes it. */
    public static final String FINALIZER = "resource.kubernetes.io/delete-protection";

    /** The annotation that gives a claim made from a template the name of its entry in the pod's spec. */
    public static final String ENTRY_ANNOTATION = "resource.kubernetes.io/pod-claim-name";

    private PodResourceClaims() {}

    /** Returns whether the pod may have claims, without parsing it. A pod with claims never gets false. */
    public static boolean mayExist(StoredObject pod) {
        return pod.mentions("\"resourceClaims\":[") || pod.mentions("\"extendedResourceClaimStatus\":{");
    }

    /** The names of the claims in the pod's namespace, as far as they are known: also generated ones, and that for extended resources. */
    public static Set<String> names(PodView pod) {
        Set<String> names = new LinkedHashSet<>();
        for (PodResourceClaimView entry : pod.spec().resourceClaims()) {
            names.add(entry.resourceClaimName());
            if (entry.resourceClaimName().isEmpty()) {
                pod.status().resourceClaimStatus(entry.name()).ifPresent(made -> names.add(made.resourceClaimName()));
            }
        }
        names.add(pod.status().extendedResourceClaimName());
        names.remove("");
        return names;
    }

    /**
     * Whether a scheduler has fenced the pod, as it does before each deallocation of the pod's claims. Only the fence gives the condition
     * PodScheduled a probe time, and the binding keeps it.
     */
    public static boolean wasFenced(PodView pod) {
        return pod.status().hasProbeTime("PodScheduled");
    }
}
