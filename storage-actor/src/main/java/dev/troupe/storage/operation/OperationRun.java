package dev.troupe.storage.operation;

import static dev.troupe.storage.operation.OperationCopies.cause;
import static dev.troupe.storage.operation.OperationCopies.view;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.volume.binding.StorageClass;
import dev.troupe.protocol.volume.copy.VolumeCopy;
import dev.troupe.protocol.volume.copy.VolumeCopy.Install;
import dev.troupe.protocol.volume.copy.VolumeCopy.Purpose;
import dev.troupe.protocol.volume.copy.VolumeHome;
import dev.troupe.protocol.volume.copy.Words;
import dev.troupe.protocol.volume.operation.LocalClaim;
import dev.troupe.protocol.volume.operation.VolumeOperation;
import dev.troupe.protocol.volume.operation.VolumeOperation.Phase;
import dev.troupe.protocol.volume.operation.VolumeOperation.Type;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The next step of an operation between its start and its end. Each is one write, and follows from the objects alone.
 *
 * <p>Until the first PersistentVolume names the target, the old content is the volume, and a failure just reopens it. From then
 * on pods may write on the target, so the operation only goes forward. {@link OperationEnd} tidies up in both cases.
 */
final class OperationRun {
    /** How long pods stay down for a step that keeps failing. */
    static final Duration PATIENCE = Duration.ofMinutes(5);

    private static final Duration RECHECK = Duration.ofSeconds(15);

    private final Facts facts;
    private final VolumeOperation operation;
    private final OperationCopies copies;
    private final List<LocalClaim> claims;
    private final OperationPods pods;
    private final String source;
    private final String target;
    private final boolean isMove;

    OperationRun(Facts facts, VolumeOperation operation) {
        this.facts = facts;
        this.operation = operation;
        this.copies = new OperationCopies(facts, operation);
        this.claims = operation.volumes().stream()
                .flatMap(volume -> LocalClaim.ofVolume(facts.feed(), volume).stream())
                .toList();
        this.pods = new OperationPods(facts, operation, facts.pods(claims));
        this.source = operation.source();
        this.target = operation.target();
        this.isMove = operation.type() == Type.MOVE;
    }

    NextStep next() {
        if (operation.phase() == Phase.STARTING) {
            return starting();
        }
        if (operation.phase() == Phase.SWITCHING && claims.stream().anyMatch(this::hasSwitched)) {
            return switchOver();
        }
        Optional<String> failure = new OperationFailures(copies, claims).first();
        if (failure.isPresent()) {
            return fail(failure.get());
        }
        if (operation.phase() == Phase.COPYING) {
            return copying();
        }
        return operation.phase() == Phase.STOPPING ? stopping() : switching();
    }

    private NextStep copying() {
        if (!isMove && operation.type() != Type.REVERT && !copies.isSourceKnown()) {
            return askSource();
        }
        if (operation.type() == Type.RESTORE) {
            VolumeCopy fetched = copies.fetched().map(OperationCopies::view).orElse(null);
            if (fetched == null) {
                return copies.createFetched(first());
            }
            if (fetched.phase() != VolumeCopy.Phase.READY) {
                return progress("fetching the backup on " + fetched.node(), List.of(fetched));
            }
        }
        for (LocalClaim claim : claims) {
            if (copies.isTargetClearing(claim.volumeName())) {
                return await("waiting for " + target + " to delete an earlier copy");
            }
            if (operation.type() != Type.PROMOTE
                    && copies.incoming(claim.volumeName()).isEmpty()) {
                boolean replaces = operation.type() == Type.REVERT
                        || (!isMove && source.equals(target) && copies.formerPhase() == VolumeCopy.Phase.READY);
                return copies.createIncoming(claim, replaces ? Purpose.REVERT : Purpose.MOVE);
            }
        }
        if (!copies.allAre(VolumeCopy.Phase.READY) || !facts.isReady(target)) {
            return progress(
                    facts.isReady(target) ? "copying to " + target : "waiting for " + target, copies.incoming());
        }
        NextStep.Report stopping =
                enter(Phase.STOPPING, operation.isDrain() ? "ready for the eviction" : "stopping the pods");
        stopping.status().put("hadPods", !pods.all().isEmpty());
        return pods.irreplaceable()
                .map(this::awaitDeletion)
                .or(() -> operation.isDrain() ? pods.hold() : close())
                .orElse(stopping);
    }

    private NextStep askSource() {
        return copies.former(first().volumeName()).isEmpty()
                ? copies.createFormer(first())
                : await("asking " + source + " whether it has the volume");
    }

    private NextStep awaitDeletion(StoredObject pod) {
        return await("waiting until you delete the pod " + pod.key().name() + ", which no controller would replace");
    }

    private NextStep stopping() {
        List<StoredObject> users = pods.users();
        if (operation.isDrain()
                && !users.isEmpty()
                && users.stream().noneMatch(pod -> pod.header().terminating())) {
            return pods.hold()
                    .orElseGet(() -> await("waiting for the eviction of "
                            + users.getFirst().key().name()));
        }
        Optional<NextStep> step =
                close().or(pods::stop).or(() -> pods.irreplaceable().map(this::awaitDeletion));
        if (step.isPresent()) {
            return step.get();
        }
        if (!users.isEmpty()) {
            return await("waiting for the pod " + users.getFirst().key().name() + " to stop");
        }
        NextStep.Report switching = enter(Phase.SWITCHING, "installing the volume on " + target);
        return copies.incoming().stream().anyMatch(copy -> copy.purpose() == Purpose.REVERT)
                ? save(switching)
                : switching;
    }

    /** Goes on when a snapshot has the content that is about to be replaced. */
    private NextStep save(NextStep.Report switching) {
        String name = VolumeOperation.name("undo", operation.object().header().uid());
        ResourceKey key = new ResourceKey(Facts.SNAPSHOTS, operation.claim().namespace(), name);
        JsonNode status =
                facts.feed().find(key).map(found -> found.view().path("status")).orElse(null);
        if (status != null && status.path("readyToUse").asBoolean()) {
            switching.status().put("undoSnapshotName", name);
            return switching;
        }
        String error = status == null
                ? "it cannot be created"
                : status.at("/error/message").asText();
        if (hasLasted(error.isEmpty() ? PATIENCE.multipliedBy(6) : PATIENCE)) {
            return fail("the snapshot " + name + " of the present content is not ready" + cause(error));
        }
        if (status != null) {
            return await("taking a snapshot of the present content" + cause(error));
        }
        return copies.createUndoSnapshot(key);
    }

    private NextStep switching() {
        if (!claims.stream().allMatch(LocalClaim::isClosed)) {
            return fail("somebody has opened the volume, so the copy may lack its last changes");
        }
        for (LocalClaim claim : claims) {
            StoredObject copy = copies.incoming(claim.volumeName()).orElse(null);
            if (copy == null) {
                return copies.createIncoming(claim, Purpose.MOVE); // it adopts what the target has
            }
            if (view(copy).install() == Install.NOT_YET) {
                ObjectNode order = Json.object().put("install", Words.of(isMove ? Install.LATEST : Install.AS_IT_IS));
                return NextStep.spec(copy, copies.usesStandby() ? order.put("pooled", true) : order);
            }
        }
        if (!copies.allAre(VolumeCopy.Phase.INSTALLED)) {
            Optional<VolumeCopy> failing = copies.incoming().stream()
                    .filter(copy -> !copy.message().isEmpty())
                    .findFirst();
            return failing.isPresent() && hasLasted(PATIENCE)
                    ? fail("the node " + target + " cannot install the volume" + cause(failing.get()))
                    : pods.stop().orElseGet(() -> progress("installing the volume on " + target, copies.incoming()));
        }
        if (source.equals(target)) {
            return succeed();
        }
        if (!isMove && !copies.isSourceKnown()) {
            return askSource();
        }
        return switchOver();
    }

    private NextStep switchOver() {
        for (LocalClaim claim : claims) {
            if (isMove && copies.former(claim.volumeName()).isEmpty()) {
                return copies.createFormer(claim);
            }
        }
        for (LocalClaim claim : claims) {
            if (!hasSwitched(claim)) {
                NextStep.Merge move = NextStep.holder(claim.volume(), target);
                move.patch()
                        .putObject("spec")
                        .putObject("nodeAffinity")
                        .putObject("required")
                        .putArray("nodeSelectorTerms")
                        .addObject()
                        .putArray("matchExpressions")
                        .addObject()
                        .put("key", StorageClass.HOSTNAME)
                        .put("operator", "In")
                        .putArray("values")
                        .add(facts.node(target)
                                .map(node -> VolumeHome.hostname(node.view()))
                                .orElse(target));
                return move;
            }
        }
        return isMove ? enter(Phase.STARTING, "waiting for a pod to start on " + target) : succeed();
    }

    private NextStep starting() {
        String kept = ". The node " + source + " keeps its old copy";
        if (facts.isFenced(target)) {
            return fail("the node " + target + " is out of service" + kept);
        }
        if (operation.object().header().terminating()
                || claims.size() < operation.volumes().size()) {
            return enter(Phase.SUCCEEDED, "the volume has moved to " + target + kept);
        }
        // No pod can start, and the move that would mend that waits for this one.
        for (LocalClaim other : facts.group(first())) {
            String home = facts.home(other.volume());
            if (!home.equals(target)) {
                return fail("the volume has moved to " + target + ", but its pods also need the claim "
                        + other.claim().key().name() + " on " + home + ". Move that one too" + kept);
            }
        }
        boolean hadPods = operation.object().view().at("/status/hadPods").asBoolean();
        boolean isProven = pods.all().isEmpty()
                ? !hadPods || hasLasted(OperationPods.SETTLING)
                : pods.all().stream()
                        .anyMatch(pod -> pod.header().nodeName().equals(target) && OperationPods.isRunning(pod));
        if (!isProven || !facts.isReady(target)) {
            return pods.deleteMisplaced().orElse(new NextStep.Wait(RECHECK));
        }
        return operation.volumes().stream()
                .flatMap(volume -> copies.former(volume).stream())
                .filter(former -> !view(former).isToBeDiscarded())
                .findFirst()
                .map(NextStep::discard)
                .orElseGet(() -> enter(Phase.SUCCEEDED, "the volume has moved from " + source + " to " + target));
    }

    private NextStep succeed() {
        Optional<Instant> time = Stream.concat(
                        copies.fetched().map(OperationCopies::view).stream(), copies.incoming().stream())
                .flatMap(copy -> copy.contentTime().stream())
                .findFirst();
        String undo = operation.status("undoSnapshotName");
        NextStep.Report done = enter(
                Phase.SUCCEEDED,
                "the volume is on " + target + " with "
                        + time.map(moment -> "its content of " + moment).orElse("content of unknown age")
                        + (undo.isEmpty()
                                ? ". Later writes are not in it"
                                : ". The snapshot " + undo + " has the former one"));
        time.ifPresent(moment -> done.status().put("contentTime", moment.toString()));
        return done;
    }

    private Optional<NextStep> close() {
        return claims.stream()
                .filter(claim -> !claim.isClosed())
                .findFirst()
                .map(claim -> NextStep.holder(claim.volume(), ""));
    }

    private boolean hasSwitched(LocalClaim claim) {
        return !source.equals(target)
                && claim.volume().metadata().annotation(VolumeHome.HOLDER).equals(target);
    }

    private LocalClaim first() {
        return claims.getFirst();
    }

    private boolean hasLasted(Duration time) {
        return !facts.now().isBefore(operation.phaseTime().plus(time));
    }

    private NextStep progress(String work, List<VolumeCopy> of) {
        String message = work
                + of.stream()
                        .map(OperationCopies::cause)
                        .filter(why -> !why.isEmpty())
                        .findFirst()
                        .orElse("");
        long copied = of.stream().mapToLong(VolumeCopy::copiedBytes).sum();
        long total = of.stream().mapToLong(VolumeCopy::totalBytes).sum();
        JsonNode status = operation.object().view().path("status");
        return status.path("copiedBytes").asLong() == copied
                        && status.path("totalBytes").asLong() == total
                ? await(message)
                : new NextStep.Report(
                        operation,
                        Json.object()
                                .put("message", message)
                                .put("copiedBytes", copied)
                                .put("totalBytes", total));
    }

    private NextStep await(String message) {
        return message.equals(operation.message())
                ? new NextStep.Wait(RECHECK)
                : new NextStep.Report(operation, Json.object().put("message", message));
    }

    private NextStep.Report enter(Phase phase, String message) {
        return NextStep.enter(operation, phase, message, facts.now());
    }

    private NextStep fail(String why) {
        String undo = operation.status("undoSnapshotName");
        return enter(
                Phase.FAILED,
                undo.isEmpty()
                        ? why
                        : why + ". The content may have been replaced; the snapshot " + undo + " has the former one");
    }
}
