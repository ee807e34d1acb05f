package dev.troupe.storage.operation;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.api.view.ObjectMetaView;
import dev.troupe.protocol.feed.FeedFilter;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.volume.copy.VolumeCopy;
import dev.troupe.protocol.volume.copy.VolumeHome;
import dev.troupe.protocol.volume.copy.VolumePolicy;
import dev.troupe.protocol.volume.operation.LocalClaim;
import dev.troupe.protocol.volume.operation.VolumeOperation;
import dev.troupe.protocol.volume.operation.VolumeOperation.Phase;
import dev.troupe.protocol.volume.operation.VolumeOperation.Type;
import dev.troupe.storage.copies.plan.CopyRefusal;
import dev.troupe.storage.plan.ClaimUsers;
import dev.troupe.storage.plan.CopyGroup;
import dev.troupe.storage.plan.RestoreCheck;
import dev.troupe.storage.plan.VolumeContent;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Decides the next step for the standby copy of a volume. A complete copy is deleted only when a better one exists, or on request. */
final class Standby {
    static final Duration RECHECK = Duration.ofMinutes(1);

    private final OperationInputs facts;
    private final LocalClaim claim;
    private final List<VolumeCopy> copies;
    private final String home;
    private final List<LocalClaim> group;

    private Standby(OperationInputs facts, LocalClaim claim) {
        this.facts = facts;
        this.claim = claim;
        this.copies = facts.standbys(claim.volumeName());
        this.home = facts.home(claim.volume());
        this.group = new ClaimUsers(facts.feed()).lastGroup(claim);
    }

    /** @param wasDeleted whether the volume was seen to be deleted with its content; its mere absence proves nothing */
    static NextStep next(OperationInputs facts, String volume, boolean wasDeleted) {
        List<VolumeCopy> copies = facts.standbys(volume);
        for (VolumeCopy copy : copies) {
            Optional<String> unknown = VolumeCopy.firstUnknown(List.of(copy));
            Optional<StoredObject> object = facts.find(Resources.VOLUME_COPIES, copy.name());
            if (unknown.isPresent() && object.isPresent()) {
                return new NextStep.Warn(object.get(), "UnknownValue", unknown.get());
            }
        }
        if (wasDeleted) {
            return copies.isEmpty() ? NextStep.NOTHING : discard(facts, copies.getFirst());
        }
        LocalClaim claim = LocalClaim.ofVolume(facts.feed(), volume).orElse(null);
        if (claim == null) {
            // A volume without a claim keeps its copy, but the other volumes of its group must not wait for it.
            for (VolumeCopy copy : copies) {
                if (!copy.groupName().isEmpty()) {
                    return change(facts, copy, Json.object().putNull("unit").putNull("unitSize"));
                }
            }
            return NextStep.NOTHING;
        }
        if (copies.isEmpty() && !claim.policy().asksFor(VolumePolicy.STANDBY)) {
            return NextStep.NOTHING;
        }
        Optional<String> unknown = claim.unknownValue();
        if (unknown.isPresent()) {
            return new NextStep.Warn(claim.claim(), "UnknownValue", unknown.get());
        }
        return new Standby(facts, claim).next();
    }

    private NextStep next() {
        for (VolumeCopy copy : copies) {
            if (mayHaveLostWrites(copy)) {
                // Without its object, the node keeps the copy as an orphan.
                return facts.find(Resources.VOLUME_COPIES, copy.name())
                        .<NextStep>map(NextStep.Delete::new)
                        .orElse(NextStep.NOTHING);
            }
        }
        boolean isInDoubt = group.stream()
                .anyMatch(other -> !other.volume()
                        .metadata()
                        .annotation(VolumeHome.IN_DOUBT)
                        .isEmpty());
        if (facts.owner(claim).isPresent() || isInDoubt) {
            return new NextStep.Wait(RECHECK);
        }
        if (facts.isFenced(home)) {
            // After a restore, another node may have newer content than the standby copy.
            boolean isChecked =
                    !RestoreCheck.isPending(claim.volume().view(), facts.feed().head());
            return claim.policy().promotesAutomatically() && isChecked ? promote() : check();
        }
        Optional<CopyGroup> wanted = CopyGroup.of(claim, group, this::interval);
        if (wanted.isPresent()) {
            return keep(wanted.get());
        }
        // While the volume's node is down, a copy that is no longer wanted may have the only content.
        boolean mayDiscard = !copies.isEmpty() && facts.isReady(home);
        return mayDiscard ? discard(facts, copies.getFirst()) : check();
    }

    /** Whether the volume has got other content since the copy was requested, and no snapshot has the former one. */
    private boolean mayHaveLostWrites(VolumeCopy copy) {
        if (VolumeContent.of(claim.volume().view()).equals(VolumeContent.NEW)) {
            return true;
        }
        boolean awaitsUpdate = copy.contentTime().isPresent() && copy.install() == VolumeCopy.Install.NOT_YET;
        if (awaitsUpdate && copy.message().contains(CopyRefusal.REPLACED_BY_HAND)) {
            return true;
        }
        Instant created = ObjectMetaView.of(copy.tree()).creationTimestamp();
        return VolumeOperation.in(facts.feed(), claim.claim().key().namespace()).stream()
                .filter(each -> each.volumes().contains(claim.volumeName()))
                .filter(each -> dropsFormerContent(each, copy) && hasInstalled(each))
                .anyMatch(each -> created.getEpochSecond() < each.phaseTime().getEpochSecond());
    }

    /** Whether the operation replaces the volume with content other than this copy's, and has not saved it in a snapshot. */
    private boolean dropsFormerContent(VolumeOperation operation, VolumeCopy copy) {
        if (operation.type() == Type.RESTORE) {
            ResourceKey undo = new OperationCopies(facts, operation).undoSnapshot(claim.volumeName());
            return facts.feed().find(undo).isEmpty();
        }
        return operation.type() == Type.PROMOTE && !operation.target().equals(copy.node());
    }

    private boolean hasInstalled(VolumeOperation operation) {
        boolean isSwitchingHere =
                operation.phase() == Phase.SWITCHING && operation.target().equals(home);
        return operation.phase() == Phase.SUCCEEDED || isSwitchingHere;
    }

    /** A malformed annotation or a missing class changes nothing for a copy that exists. */
    private Optional<Duration> interval(LocalClaim of) {
        VolumePolicy policy = of.policy();
        boolean isKnown = of.storageClass() != null || policy.isStated(VolumePolicy.STANDBY);
        if (isKnown && !policy.isMalformed(VolumePolicy.STANDBY)) {
            return policy.standby();
        }
        List<VolumeCopy> existing = facts.standbys(of.volumeName());
        if (!existing.isEmpty()) {
            return Optional.of(existing.getFirst().interval());
        }
        return policy.inherited().standby();
    }

    private NextStep promote() {
        VolumeCopy copy = facts.promotable(claim.volume()).findFirst().orElse(null);
        ResourceKey of = claim.claim().key();
        if (copy == null
                || VolumeOperation.in(facts.feed(), of.namespace()).stream()
                        .anyMatch(other -> other.claim().equals(of) && !other.isFinished())) {
            return check();
        }
        if (facts.feed().list(FeedFilter.of(Resources.VOLUME_COPIES)).objects().stream()
                .map(object -> new VolumeCopy(object.view()))
                .filter(other -> other.purpose() == VolumeCopy.Purpose.BACKUP)
                .filter(backup ->
                        group.stream().anyMatch(other -> other.volumeName().equals(backup.volume())))
                .anyMatch(backup -> backup.contentTime().filter(copy::isTooOld).isPresent())) {
            return new NextStep.Warn(
                    claim.claim(),
                    "RecoveryWaits",
                    "The standby copy is not promoted, because the backup is newer."
                            + " Run troupe volume restore or troupe volume promote");
        }
        // A failed attempt is repeated only with a changed VolumeCopy, or with newer content.
        String name = VolumeOperation.name(
                "promote",
                copy.name(),
                copy.contentTime() + "/" + ObjectMetaView.of(copy.tree()).generation());
        ResourceKey key = new ResourceKey(Resources.VOLUME_OPERATIONS, of.namespace(), name);
        return facts.feed().find(key).isPresent()
                ? check()
                : new NextStep.Create(key, VolumeOperation.draft(key, Type.PROMOTE, of.name()));
    }

    private NextStep keep(CopyGroup copyGroup) {
        NodeChoice choice = choose(copyGroup);
        VolumeCopy best = useful(claim.volumeName())
                .filter(copy -> choice.node().isEmpty() || copy.node().equals(choice.node()))
                .findFirst()
                .orElse(null);
        for (VolumeCopy copy : copies) {
            boolean isReplaced = best != null && !copy.equals(best) && replaces(best, copy);
            if (isReplaced || copy.phase() == VolumeCopy.Phase.LOST || copy.phase() == VolumeCopy.Phase.INSTALLED) {
                return discard(facts, copy);
            }
        }
        if (best == null) {
            return facts.isReady(home) ? create(copyGroup, choice) : new NextStep.Wait(RECHECK);
        }
        // If no node can take them all, the copies that exist must not wait for the others.
        CopyGroup actual = choice.node().isEmpty()
                ? new CopyGroup(membersOn(best.node(), copyGroup), copyGroup.hostnames(), copyGroup.interval())
                : copyGroup;
        return actual.isFollowedBy(best, home) ? check() : change(facts, best, actual.spec(home, claim.volumeName()));
    }

    private static boolean replaces(VolumeCopy best, VolumeCopy other) {
        Instant needed = other.contentTime().orElse(Instant.MIN);
        return best.phase() == VolumeCopy.Phase.READY
                && !best.contentTime().orElse(needed).isBefore(needed);
    }

    private NodeChoice choose(CopyGroup copyGroup) {
        List<String> present = Stream.concat(
                        copyGroup.volumes().stream(), group.stream().map(LocalClaim::volumeName))
                .flatMap(this::useful)
                .map(VolumeCopy::node)
                .distinct()
                .toList();
        return present.stream()
                .filter(node -> membersOn(node, copyGroup).equals(copyGroup.volumes()))
                .findFirst()
                .map(node -> new NodeChoice(node, ""))
                .orElseGet(() -> NodeChoice.of(facts, group, "", present));
    }

    private List<String> membersOn(String node, CopyGroup copyGroup) {
        return copyGroup.volumes().stream()
                .filter(volume -> useful(volume).anyMatch(copy -> copy.node().equals(node)))
                .toList();
    }

    private Stream<VolumeCopy> useful(String volume) {
        List<VolumeCopy> all = volume.equals(claim.volumeName()) ? copies : facts.standbys(volume);
        return all.stream().filter(copy -> !copy.node().equals(home) && !facts.isFenced(copy.node()));
    }

    private NextStep create(CopyGroup copyGroup, NodeChoice choice) {
        if (choice.node().isEmpty()) {
            return new NextStep.Warn(
                    claim.claim(), "NoStandby", "The volume has no standby copy, because " + choice.problem());
        }
        // The revision tells it from earlier copies on the same node, whose objects are gone.
        String name = VolumeOperation.name(
                "standby",
                claim.volume().header().uid(),
                choice.node(),
                Long.toString(facts.feed().head()));
        ObjectNode copy = claim.draftCopy(name, VolumeCopy.Purpose.STANDBY, choice.node());
        Json.child(copy, "spec").setAll(copyGroup.spec(home, claim.volumeName()).removeNulls());
        return new NextStep.Create(VolumeCopy.key(name), copy);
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

    private static NextStep discard(OperationInputs facts, VolumeCopy copy) {
        return change(facts, copy, Json.object().put("discard", true));
    }

    private static NextStep change(OperationInputs facts, VolumeCopy copy, ObjectNode spec) {
        return facts.find(Resources.VOLUME_COPIES, copy.name())
                .map(object -> NextStep.spec(object, spec))
                .orElse(NextStep.NOTHING);
    }
}
