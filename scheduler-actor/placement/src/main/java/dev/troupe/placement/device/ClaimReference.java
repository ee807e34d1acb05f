package dev.troupe.placement.device;

import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.api.view.PodResourceClaimView;
import dev.troupe.api.view.PodView;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A ResourceClaim that a pod needs.
 *
 * @param name empty while it has not been made from its template
 * @param generated whether it is made from a template, and so must belong to the pod
 */
public record ClaimReference(String name, boolean generated) {
    /** Each claim once, without those that the pod's status declares unnecessary. */
    public static List<ClaimReference> of(PodView pod) {
        List<ClaimReference> claims = new ArrayList<>();
        for (PodResourceClaimView entry : pod.spec().resourceClaims()) {
            Optional<PodResourceClaimView> made = pod.status().resourceClaimStatus(entry.name());
            boolean generated = entry.resourceClaimName().isEmpty();
            String name = generated
                    ? made.map(PodResourceClaimView::resourceClaimName).orElse("")
                    : entry.resourceClaimName();
            boolean unnecessary = name.isEmpty() && made.isPresent();
            if (!unnecessary && claims.stream().noneMatch(claim -> claim.name.equals(name))) {
                claims.add(new ClaimReference(name, generated));
            }
        }
        return List.copyOf(claims);
    }

    public ResourceKey key(String namespace) {
        return new ResourceKey(Resources.RESOURCE_CLAIMS, namespace, name);
    }
}
