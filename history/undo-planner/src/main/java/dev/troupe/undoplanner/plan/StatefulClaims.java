package dev.troupe.undoplanner.plan;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.api.view.ObjectMetaView;
import dev.troupe.api.view.OwnerReferenceView;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** The claims of StatefulSets. A set that misses one creates it with an empty volume. */
public final class StatefulClaims {
    private static final Pattern NUMBERED = Pattern.compile("(.+)-(\\d{1,10})");

    private StatefulClaims() {}

    /** A pod of a StatefulSet. */
    record Replica(ResourceKey set, long ordinal) {
        boolean isIn(JsonNode object) {
            return ordinal >= firstOrdinal(object) && ordinal < endOrdinal(object);
        }
    }

    private static long firstOrdinal(JsonNode set) {
        return set.at("/spec/ordinals/start").asLong();
    }

    private static long endOrdinal(JsonNode set) {
        return firstOrdinal(set) + set.at("/spec/replicas").asLong(1);
    }

    /** Whether an owner of a claim is the pod that a smaller set loses. The claim of an ephemeral volume begins with its pod's name. */
    static boolean isLeavingPod(ResourceKey claim, OwnerReferenceView owner) {
        return claim.resource().equals(Resources.PERSISTENT_VOLUME_CLAIMS)
                && owner.controller()
                && owner.kind().equals("Pod")
                && claim.name().endsWith('-' + owner.name());
    }

    /** The pod with which a claim is deleted, because its set has become smaller. */
    static Optional<Replica> leavingWith(ResourceKey claim, JsonNode object) {
        return ObjectMetaView.of(object).ownerReferences().stream()
                .filter(owner -> isLeavingPod(claim, owner))
                .map(owner -> NUMBERED.matcher(owner.name()))
                .filter(Matcher::matches)
                .map(pod -> new Replica(
                        new ResourceKey(Resources.STATEFUL_SETS, claim.namespace(), pod.group(1)),
                        Long.parseLong(pod.group(2))))
                .findFirst();
    }

    /** Whether it is a StatefulSet whose scaling may have deleted claims. */
    public static boolean mayHaveDeletedClaims(Timeline timeline) {
        return timeline.key().resource().equals(Resources.STATEFUL_SETS)
                && timeline.versions().stream().map(ObjectVersion::object).anyMatch(StatefulClaims::deletesWhenScaled);
    }

    private static boolean deletesWhenScaled(JsonNode set) {
        return Hazards.deletesClaims(set.path("spec"), "whenScaled");
    }

    /** Whether a step lets a StatefulSet create this claim, if it is missing. */
    static boolean wouldCreate(Step step, ResourceKey claim) {
        Matcher name = NUMBERED.matcher(claim.name());
        if (!step.key().resource().equals(Resources.STATEFUL_SETS)
                || !claim.resource().equals(Resources.PERSISTENT_VOLUME_CLAIMS)
                || !claim.namespace().equals(step.key().namespace())
                || !name.matches()
                || !prefixes(step).contains(name.group(1))) {
            return false;
        }
        Replica replica = new Replica(step.key(), Long.parseLong(name.group(2)));
        return step.action() != Action.UPDATE
                || (replica.isIn(step.wanted()) && !replica.isIn(step.base().object()));
    }

    /** The names of a set's claims, without their ordinals. */
    private static List<String> prefixes(Step set) {
        return set.wanted()
                .at("/spec/volumeClaimTemplates")
                .valueStream()
                .map(template -> Json.text(template.path("metadata"), "name")
                        + '-'
                        + set.key().name())
                .toList();
    }

    /** The loss if a step gives a set pods again, whose claims its policy deletes. */
    static Optional<Note> lossOf(Step step, Predicate<ResourceKey> comesBack) {
        List<String> prefixes = prefixes(step);
        JsonNode had = step.base().object();
        if (!step.key().resource().equals(Resources.STATEFUL_SETS)
                || prefixes.isEmpty()
                || Stream.concat(Stream.of(had), step.formers().stream())
                        .noneMatch(StatefulClaims::deletesWhenScaled)) {
            return Optional.empty();
        }
        long first = firstOrdinal(step.wanted());
        long end = endOrdinal(step.wanted());
        return LongStream.concat(
                        LongStream.range(first, Math.min(end, firstOrdinal(had))),
                        LongStream.range(Math.max(first, endOrdinal(had)), end))
                .boxed()
                .flatMap(ordinal -> prefixes.stream().map(prefix -> prefix + '-' + ordinal))
                .filter(name -> !comesBack.test(new ResourceKey(
                        Resources.PERSISTENT_VOLUME_CLAIMS, step.key().namespace(), name)))
                .findFirst()
                .map(name -> Note.lost(
                        step.key(),
                        "pods that return may get empty volumes: whenScaled: Delete deletes their claims,"
                                + " and this undo does not bring back " + name));
    }
}
