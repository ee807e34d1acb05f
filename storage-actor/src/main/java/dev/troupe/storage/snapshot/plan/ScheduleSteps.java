package dev.troupe.storage.snapshot.plan;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Conditions;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.volume.VolumeContent;
import dev.troupe.protocol.volume.copy.VolumeHome;
import dev.troupe.protocol.volume.copy.VolumePolicy;
import dev.troupe.protocol.volume.operation.VolumeOperation;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Follows the annotations of a claim with a local volume: its place in the pool, and its scheduled snapshots. */
public final class ScheduleSteps {
    /** An annotation of a scheduled snapshot. Those of an earlier claim of the same name stay. */
    private static final String VOLUME = "local.troupe.dev/volume";

    private static final int KEPT_OF_UNDO = 5;
    private static final int MAX_CLAIM_CHARS = 200;

    /** A snapshot that is not ready is replaced after its interval, but no earlier than this. */
    private static final Duration MIN_PATIENCE = Duration.ofHours(1);

    private static final DateTimeFormatter SUFFIX =
            DateTimeFormatter.ofPattern("-yyyyMMdd-HHmmss", Locale.ROOT).withZone(ZoneOffset.UTC);

    private final StoredObject claim;
    private final StoredObject volume;
    private final StorageObjects objects;
    private final VolumePolicy policy;

    private ScheduleSteps(StoredObject claim, StoredObject volume, StorageObjects objects) {
        this.claim = claim;
        this.volume = volume;
        this.objects = objects;
        this.policy = policy(claim, objects);
    }

    /** Empty unless the claim has a local volume. */
    public static Optional<ScheduleSteps> of(StoredObject claim, StorageObjects objects) {
        return objects.volumeOf(claim)
                .filter(volume ->
                        VolumeHome.isLocal(volume.view()) && !claim.header().terminating())
                .map(volume -> new ScheduleSteps(claim, volume, objects));
    }

    public static VolumePolicy policy(StoredObject claim, StorageObjects objects) {
        return new VolumePolicy(
                claim.metadata().annotations(),
                objects.classOf(claim)
                        .map(found -> found.metadata().annotations())
                        .orElse(Map.of()));
    }

    public List<String> problems() {
        List<String> problems = new ArrayList<>(policy.problems());
        if (policy.snapshots().isPresent() && !hasApi()) {
            problems.add("no snapshots are taken, because the cluster lacks the definition " + SnapshotView.RESOURCE);
        }
        return problems;
    }

    public StorageStep next(Instant now) {
        if (policy.wantsPool() && volume.metadata().annotation(VolumeHome.POOL).isEmpty()) {
            return StorageStep.annotate(volume, VolumeHome.POOL, "true");
        }
        List<SnapshotView> newestFirst = SnapshotView.of(claim.key(), objects).stream()
                .sorted(Comparator.comparing(SnapshotView::created)
                        .thenComparing(snapshot -> snapshot.object().key())
                        .reversed())
                .toList();
        List<SnapshotView> scheduled = newestFirst.stream()
                .filter(snapshot -> snapshot.createdBy().equals(SnapshotView.SCHEDULE)
                        && snapshot.object()
                                .metadata()
                                .annotation(VOLUME)
                                .equals(volume.key().name()))
                .toList();
        Stream<SnapshotView> ofUndo = newestFirst.stream()
                .filter(snapshot -> snapshot.createdBy().equals("undo") && snapshot.isReady())
                .skip(KEPT_OF_UNDO);
        return Stream.concat(ofUndo, surplus(scheduled, now))
                .findFirst()
                .filter(_ -> !hasOperation())
                .<StorageStep>map(snapshot -> new StorageStep.Delete(snapshot.object()))
                .or(() -> policy.snapshots().map(schedule -> take(schedule, scheduled, now)))
                .orElse(StorageStep.NOTHING);
    }

    private Stream<SnapshotView> surplus(List<SnapshotView> scheduled, Instant now) {
        VolumePolicy.Schedule schedule = policy.snapshots().orElse(null);
        if (schedule == null) {
            return scheduled.stream().filter(snapshot -> snapshot.isLost(objects));
        }
        // The newest one tells when the next is due, even if it is lost. A full disk would cause a loop otherwise.
        Stream<SnapshotView> lost = scheduled.stream().skip(1).filter(snapshot -> snapshot.isLost(objects));
        Stream<SnapshotView> stuck = scheduled.stream()
                .filter(snapshot -> isUnfinished(snapshot) && !now.isBefore(deadline(snapshot, schedule)) && canTake());
        Stream<SnapshotView> old =
                scheduled.stream().filter(SnapshotView::isReady).skip(schedule.keep());
        return Stream.concat(Stream.concat(lost, stuck), old);
    }

    private StorageStep take(VolumePolicy.Schedule schedule, List<SnapshotView> scheduled, Instant now) {
        Optional<SnapshotView> unfinished =
                scheduled.stream().filter(this::isUnfinished).findFirst();
        Instant due = unfinished
                .map(snapshot -> deadline(snapshot, schedule))
                .orElseGet(() -> scheduled.isEmpty()
                        ? now
                        : scheduled.getFirst().created().plus(schedule.every()));
        if (now.isBefore(due)) {
            return new StorageStep.Wait(Duration.between(now, due));
        }
        if (unfinished.isPresent() || !canTake()) {
            return StorageStep.NOTHING;
        }
        String source = claim.key().name();
        String name =
                source.substring(0, Math.min(source.length(), MAX_CLAIM_CHARS)).replaceAll("[.-]+$", "")
                        + SUFFIX.format(now);
        ObjectNode snapshot =
                Json.object().put("apiVersion", SnapshotView.GROUP + "/v1").put("kind", "VolumeSnapshot");
        ObjectNode metadata = snapshot.putObject("metadata")
                .put("namespace", claim.key().namespace())
                .put("name", name);
        metadata.putObject("labels").put(SnapshotView.CREATED_BY, SnapshotView.SCHEDULE);
        metadata.putObject("annotations").put(VOLUME, volume.key().name());
        snapshot.putObject("spec").putObject("source").put("persistentVolumeClaimName", source);
        return new StorageStep.Create(
                new ResourceKey(SnapshotView.RESOURCE, claim.key().namespace(), name), snapshot);
    }

    /** One that has been ready is not unfinished while its node is missing. */
    private boolean isUnfinished(SnapshotView snapshot) {
        return !snapshot.isReady()
                && !snapshot.object().view().path("status").has("creationTime")
                && !snapshot.isLost(objects);
    }

    private static Instant deadline(SnapshotView snapshot, VolumePolicy.Schedule schedule) {
        return snapshot.created().plus(schedule.every().compareTo(MIN_PATIENCE) > 0 ? schedule.every() : MIN_PATIENCE);
    }

    private boolean canTake() {
        return hasApi()
                && !VolumeContent.of(volume.view()).equals(VolumeContent.NEW)
                && !VolumeHome.isClosed(volume.view())
                && objects.nodeOf(volume)
                        .filter(node -> node.asNode().isWorking() && StorageObjects.makesCopies(node))
                        .isPresent();
    }

    private boolean hasApi() {
        return objects.find(Resources.CUSTOM_RESOURCE_DEFINITIONS, SnapshotView.RESOURCE)
                .filter(found -> Conditions.isTrue(found.view(), "Established")
                        && !found.header().terminating())
                .isPresent();
    }

    /** An operation may be about to go back to the oldest snapshot. */
    private boolean hasOperation() {
        return objects.list(Resources.VOLUME_OPERATIONS, claim.key().namespace()).stream()
                .map(VolumeOperation::new)
                .anyMatch(operation -> operation.claim().equals(claim.key())
                        && operation.type() == VolumeOperation.Type.REVERT
                        && !operation.isFinished());
    }
}
