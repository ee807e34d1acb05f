package dev.troupe.storage.operation;

import static dev.troupe.storage.operation.OperationCopies.view;

import dev.troupe.api.Json;
import dev.troupe.api.Resources;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.volume.copy.VolumeCopy;
import dev.troupe.protocol.volume.copy.VolumeCopy.Install;
import dev.troupe.protocol.volume.copy.VolumeHome;
import dev.troupe.protocol.volume.copy.Words;
import dev.troupe.protocol.volume.operation.LocalClaim;
import dev.troupe.protocol.volume.operation.VolumeOperation;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Tidies up after an operation, however it has ended. It waits for no node, unless that could still replace the volume. */
final class OperationEnd {
    private static final Duration KEPT = Duration.ofDays(1);
    private static final Duration KEPT_WITHOUT_NODE = Duration.ofDays(7);

    private OperationEnd() {}

    static NextStep next(Facts facts, VolumeOperation operation) {
        if (Facts.isHeld(operation)) {
            OperationCopies copies = new OperationCopies(facts, operation);
            return operation.volumes().stream()
                    .flatMap(volume -> release(copies, volume).stream())
                    .findFirst()
                    .or(() -> copies.fetched()
                            .filter(copy -> !view(copy).isToBeDiscarded())
                            .map(NextStep::discard))
                    .orElseGet(() -> NextStep.finalizer(operation.object(), Facts.FINALIZER, false));
        }
        if (operation.object().header().terminating()) {
            return NextStep.NOTHING;
        }
        Duration left = Duration.between(facts.now(), operation.phaseTime().plus(KEPT));
        if (!left.isPositive()) {
            return new NextStep.Delete(operation.object());
        }
        List<LocalClaim> moved = operation.volumes().stream()
                .flatMap(volume -> LocalClaim.ofVolume(facts.feed(), volume).stream())
                .filter(claim -> !facts.home(claim.volume()).equals(operation.source()))
                .toList();
        return new OperationPods(facts, operation, facts.pods(moved))
                .deleteMisplaced()
                .orElse(new NextStep.Wait(left));
    }

    private static Optional<NextStep> release(OperationCopies copies, String name) {
        Facts facts = copies.facts();
        StoredObject incoming = copies.incoming(name).orElse(null);
        if (incoming != null) {
            VolumeCopy copy = view(incoming);
            boolean mayInstall = copy.install() != Install.NOT_YET
                    && copy.phase() != VolumeCopy.Phase.INSTALLED
                    && copy.phase() != VolumeCopy.Phase.LOST
                    && copy.phase() != VolumeCopy.Phase.DISCARDED;
            if (copies.usesStandby() && mayInstall) {
                return Optional.of(NextStep.spec(incoming, Json.object().put("install", Words.of(Install.NOT_YET))));
            }
            if (!copies.usesStandby() && !copy.isToBeDiscarded()) {
                return Optional.of(NextStep.discard(incoming));
            }
            if (mayInstall && copy.node().equals(copies.operation().source()) && !facts.isFenced(copy.node())) {
                return Optional.of(NextStep.NOTHING);
            }
        }
        // Without its object, the node keeps the old content as an orphan.
        return facts.find(Resources.PERSISTENT_VOLUMES, name)
                .filter(volume -> VolumeHome.isClosed(volume.view()))
                .<NextStep>map(volume -> NextStep.holder(volume, facts.home(volume)))
                .or(() -> copies.former(name)
                        .filter(copy -> !view(copy).isToBeDiscarded())
                        .map(NextStep.Delete::new));
    }

    /** Deletes the object of a copy that is discarded, or whose node will not come back to do that. */
    static NextStep ofCopy(Facts facts, StoredObject object) {
        VolumeCopy copy = view(object);
        if (!copy.isToBeDiscarded()) {
            return NextStep.NOTHING;
        }
        Duration left = Duration.between(
                facts.now(), object.metadata().creationTimestamp().plus(KEPT_WITHOUT_NODE));
        if (copy.phase() == VolumeCopy.Phase.DISCARDED
                || (!left.isPositive() && facts.node(copy.node()).isEmpty())) {
            return new NextStep.Delete(object);
        }
        return new NextStep.Wait(left.isPositive() ? left : KEPT);
    }

    /** Lets a pod go when no drain is about to take its volumes away. */
    static NextStep ofPod(Facts facts, StoredObject pod) {
        boolean isNeeded = LocalClaim.ofPod(facts.feed(), pod).stream()
                .flatMap(claim -> facts.owner(claim).stream())
                .anyMatch(owner ->
                        owner.isDrain() && !owner.isFinished() && owner.phase() != VolumeOperation.Phase.STARTING);
        return isNeeded || !pod.metadata().finalizers().contains(Facts.POD_FINALIZER)
                ? NextStep.NOTHING
                : NextStep.finalizer(pod, Facts.POD_FINALIZER, false);
    }
}
