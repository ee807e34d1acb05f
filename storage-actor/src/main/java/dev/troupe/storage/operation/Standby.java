package dev.troupe.storage.operation;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.api.view.ObjectMetaView;
import dev.troupe.protocol.volume.VolumeContent;
import dev.troupe.protocol.volume.copy.VolumeCopy;
import dev.troupe.protocol.volume.copy.VolumePolicy;
import dev.troupe.protocol.volume.operation.LocalClaim;
import dev.troupe.protocol.volume.operation.VolumeOperation;
import java.time.Duration;
import java.util.List;

/** The next step for the standby copy of a volume. A complete copy goes only when a better one exists, or on request. */
final class Standby {
    static final Duration RECHECK = Duration.ofMinutes(1);

    private final Facts facts;
    private final LocalClaim claim;
    private final List<VolumeCopy> copies;
    private final String home;

    private Standby(Facts facts, LocalClaim claim) {
        this.facts = facts;
        this.claim = claim;
        this.copies = facts.standbys(claim.volumeName());
        this.home = facts.home(claim.volume());
    }

    /** @param wasDeleted whether the volume was seen to be deleted with its content; its mere absence proves nothing */
    static NextStep next(Facts facts, String volume, boolean wasDeleted) {
        List<VolumeCopy> copies = facts.standbys(volume);
        if (wasDeleted) {
            return copies.isEmpty() ? NextStep.NOTHING : discard(facts, copies.getFirst());
        }
        return LocalClaim.ofVolume(facts.feed(), volume)
                .filter(claim -> !copies.isEmpty() || claim.policy().standby().isPresent())
                .map(claim -> new Standby(facts, claim).next())
                .orElse(NextStep.NOTHING);
    }

    private NextStep next() {
        VolumePolicy policy = claim.policy();
        if (facts.owner(claim).isPresent()) {
            return new NextStep.Wait(RECHECK);
        }
        if (facts.isFenced(home)) {
            return policy.promotesAutomatically() ? promote() : check();
        }
        if (policy.standby().isPresent()) {
            return keep(policy.standby().get());
        }
        boolean isKnown = claim.storageClass() != null || policy.ofClaim().containsKey(VolumePolicy.STANDBY);
        return copies.isEmpty() || !isKnown || policy.isMalformed(VolumePolicy.STANDBY) || !facts.isReady(home)
                ? check()
                : discard(facts, copies.getFirst());
    }

    private NextStep promote() {
        VolumeCopy copy = facts.promotable(claim.volume()).findFirst().orElse(null);
        ResourceKey of = claim.claim().key();
        if (copy == null
                || VolumeOperation.in(facts.feed(), of.namespace()).stream()
                        .anyMatch(other -> other.claim().equals(of) && !other.isFinished())) {
            return check();
        }
        // A failed attempt is repeated only with a changed order, or with newer content.
        String name = VolumeOperation.name(
                "promote",
                copy.name(),
                copy.contentTime() + "/" + ObjectMetaView.of(copy.tree()).generation());
        ResourceKey key = new ResourceKey(Resources.VOLUME_OPERATIONS, of.namespace(), name);
        return facts.feed().find(key).isPresent()
                ? check()
                : new NextStep.Create(key, VolumeOperation.draft(key, VolumeOperation.Type.PROMOTE, of.name()));
    }

    private NextStep keep(Duration interval) {
        VolumeCopy best = copies.stream().filter(this::isUseful).findFirst().orElse(null);
        for (VolumeCopy copy : copies) {
            boolean isReplaced = best != null && best.phase() == VolumeCopy.Phase.READY && !copy.equals(best);
            if (isReplaced || copy.phase() == VolumeCopy.Phase.LOST || copy.phase() == VolumeCopy.Phase.INSTALLED) {
                return discard(facts, copy);
            }
        }
        if (best == null) {
            return create(interval);
        }
        return best.sourceNode().equals(home) && best.interval().equals(interval)
                ? check()
                : change(facts, best, follow(Json.object(), interval));
    }

    private boolean isUseful(VolumeCopy copy) {
        return !copy.node().equals(home) && !facts.isFenced(copy.node());
    }

    private NextStep create(Duration interval) {
        if (VolumeContent.of(claim.volume().view()).equals(VolumeContent.NEW) || !facts.isReady(home)) {
            return new NextStep.Wait(RECHECK);
        }
        List<LocalClaim> group = facts.group(claim);
        List<String> ofOthers = group.stream()
                .flatMap(other -> facts.standbys(other.volumeName()).stream())
                .map(VolumeCopy::node)
                .toList();
        NodeChoice choice = facts.canCopy(home)
                ? NodeChoice.of(facts, group, "", ofOthers)
                : new NodeChoice("", "its node runs a version that cannot copy volumes");
        if (choice.node().isEmpty()) {
            return new NextStep.Warn(
                    claim.claim(), "NoStandby", "The volume has no standby copy, because " + choice.obstacle());
        }
        // The revision tells it from earlier copies on the same node, whose objects are gone.
        String name = VolumeOperation.name(
                "standby",
                claim.volume().header().uid(),
                choice.node(),
                Long.toString(facts.feed().head()));
        ObjectNode copy = claim.draftCopy(name, VolumeCopy.Purpose.STANDBY, choice.node());
        follow(Json.child(copy, "spec"), interval);
        return new NextStep.Create(VolumeCopy.key(name), copy);
    }

    private ObjectNode follow(ObjectNode spec, Duration interval) {
        spec.putObject("source").put("nodeName", home).put("volumeName", claim.volumeName());
        return spec.put("intervalSeconds", interval.toSeconds());
    }

    private NextStep check() {
        if (copies.isEmpty() || copies.stream().anyMatch(copy -> !copy.isTooOld(facts.now()))) {
            return new NextStep.Wait(RECHECK);
        }
        VolumeCopy newest = copies.getFirst();
        String age =
                newest.contentTime().map(time -> "has the content of " + time).orElse("is not complete");
        String cause = newest.message().isEmpty() ? "" : ": " + newest.message();
        return new NextStep.Warn(
                claim.claim(), "StandbyTooOld", "The standby copy on " + newest.node() + " " + age + cause);
    }

    private static NextStep discard(Facts facts, VolumeCopy copy) {
        return change(facts, copy, Json.object().put("discard", true));
    }

    private static NextStep change(Facts facts, VolumeCopy copy, ObjectNode spec) {
        return facts.find(Resources.VOLUME_COPIES, copy.name())
                .map(object -> NextStep.spec(object, spec))
                .orElse(NextStep.NOTHING);
    }
}
