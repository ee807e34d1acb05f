package dev.troupe.workload.claim.plan;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.api.view.ObjectMetaView;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.pod.PodResourceClaims;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;

/**
 * The claims that are made from templates. Their names look random, but follow from the pod's uid: a creation that is repeated after a
 * lost answer or a failover cannot make a second claim.
 */
public final class GeneratedClaims {
    private static final String ALPHABET = "bcdfghjklmnpqrstvwxz2456789";
    private static final int SUFFIX_LENGTH = 5;

    /** With two hyphens and the suffix, a name has at most 63 characters. */
    private static final int PARTS_MAX = 56;

    private GeneratedClaims() {}

    /** The key of the claim for an entry of the pod's spec: the first one that is free, or has this claim already. */
    public static ResourceKey key(StoredObject pod, String entry, Function<ResourceKey, Optional<StoredObject>> find) {
        for (int attempt = 0; ; attempt++) {
            String name = prefix(pod.key().name(), entry) + suffix(pod.header().uid() + '/' + entry + '/' + attempt);
            ResourceKey key =
                    new ResourceKey(Resources.RESOURCE_CLAIMS, pod.key().namespace(), name);
            if (find.apply(key).map(claim -> isFor(claim, pod, entry)).orElse(true)) {
                return key;
            }
        }
    }

    private static boolean isFor(StoredObject claim, StoredObject pod, String entry) {
        return belongsTo(claim, pod)
                && claim.metadata()
                        .annotation(PodResourceClaims.ENTRY_ANNOTATION)
                        .equals(entry);
    }

    /** Shortens both names by the same share. */
    private static String prefix(String pod, String entry) {
        int length = pod.length() + entry.length();
        if (length <= PARTS_MAX) {
            return pod + '-' + entry + '-';
        }
        int ofPod = Math.max(1, pod.length() * PARTS_MAX / length);
        // No hyphen may follow a dot.
        String start = pod.substring(0, pod.charAt(ofPod - 1) == '.' ? ofPod - 1 : ofPod);
        return start + '-' + entry.substring(0, Math.min(entry.length(), PARTS_MAX - ofPod)) + '-';
    }

    private static String suffix(String seed) {
        long rest =
                UUID.nameUUIDFromBytes(seed.getBytes(StandardCharsets.UTF_8)).getLeastSignificantBits()
                        & Long.MAX_VALUE;
        StringBuilder suffix = new StringBuilder();
        for (int i = 0; i < SUFFIX_LENGTH; i++) {
            suffix.append(ALPHABET.charAt((int) (rest % ALPHABET.length())));
            rest /= ALPHABET.length();
        }
        return suffix.toString();
    }

    /** The pod that controls the claim; empty for claims that users make. */
    public static Optional<Reservations.User> owner(StoredObject claim) {
        return claim.header().owners().stream()
                .filter(owner -> owner.controller()
                        && owner.apiVersion().equals("v1")
                        && owner.kind().equals("Pod"))
                .map(owner -> new Reservations.User(
                        new ResourceKey(Resources.PODS, claim.key().namespace(), owner.name()), owner.uid()))
                .findFirst();
    }

    public static boolean belongsTo(StoredObject claim, StoredObject pod) {
        return owner(claim).filter(owner -> owner.is(pod)).isPresent();
    }

    public static ObjectNode claim(ResourceKey key, StoredObject pod, String entry, StoredObject template) {
        JsonNode given = template.view().path("spec");
        ObjectNode claim = Json.object().put("apiVersion", "resource.k8s.io/v1").put("kind", "ResourceClaim");
        ObjectNode metadata = claim.putObject("metadata")
                .put("name", key.name())
                .put("generateName", prefix(pod.key().name(), entry))
                .put("namespace", key.namespace());
        ObjectMetaView marks = ObjectMetaView.of(given);
        if (!marks.labels().isEmpty()) {
            metadata.set("labels", marks.copyLabels());
        }
        metadata.set("annotations", marks.copyAnnotations().put(PodResourceClaims.ENTRY_ANNOTATION, entry));
        metadata.putArray("ownerReferences")
                .addObject()
                .put("apiVersion", "v1")
                .put("kind", "Pod")
                .put("name", pod.key().name())
                .put("uid", pod.header().uid())
                .put("controller", true);
        claim.set("spec", given.path("spec") instanceof ObjectNode spec ? spec.deepCopy() : Json.object());
        return claim;
    }

    /** The strategic merge patch that names the claim in the pod's status. */
    public static ObjectNode statusPatch(StoredObject pod, String entry, String claim) {
        ObjectNode patch = Json.object();
        patch.putObject("metadata").put("uid", pod.header().uid());
        patch.putObject("status")
                .putArray("resourceClaimStatuses")
                .addObject()
                .put("name", entry)
                .put("resourceClaimName", claim);
        return patch;
    }
}
