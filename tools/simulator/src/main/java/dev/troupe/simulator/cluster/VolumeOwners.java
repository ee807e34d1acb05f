package dev.troupe.simulator.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.volume.copy.VolumeHome;
import dev.troupe.protocol.volume.copy.VolumePolicy;
import dev.troupe.protocol.volume.operation.LocalClaim;
import dev.troupe.protocol.volume.operation.VolumeOperation;
import dev.troupe.protocol.volume.operation.VolumeOperation.Type;
import dev.troupe.simulator.Run;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/** Users who move, drain, snapshot, undo, restore and promote at random, and who declare machines that are off to be out of service. */
final class VolumeOwners {
    private static final String STREAM = "owners";
    private static final String NAMESPACE = "shop";
    private static final String SNAPSHOTS = "volumesnapshots.snapshot.storage.k8s.io";
    private static final String OUT_OF_SERVICE = "node.kubernetes.io/out-of-service";
    private static final Duration REPEAT = Duration.ofSeconds(5);
    private static final List<ObjectNode> OBJECTS = Users.read("volumes.yaml");

    private final World world;
    private final Journal journal;
    private final Users users;
    private final VolumeInvariants invariants;
    private final List<WorkerMachine> workers;

    /** Until when each node is to have the taint. */
    private final Map<String, Duration> fenced = new HashMap<>();

    private Duration lastEnd = Duration.ZERO;
    private int names;

    /** The controller keeps five snapshots of replaced content, so a further replacement would delete writes. */
    private int replacementsLeft = 5;

    VolumeOwners(World world, SimulatedCluster cluster, VolumeInvariants invariants) {
        this.invariants = invariants;
        this.world = world;
        this.journal = cluster.journal();
        this.users = cluster.users();
        this.workers = cluster.workers();
    }

    /** Creates a class with some policies, and one of the two workloads. */
    void setUp() {
        RandomGenerator random = world.random("policies");
        String leftOut = random.nextInt(3) == 0 ? "db" : "files";
        List<ObjectNode> objects = OBJECTS.stream()
                .filter(object -> !object.at("/metadata/name").asText().equals(leftOut))
                .map(ObjectNode::deepCopy)
                .toList();
        objects.getFirst()
                .withObject("/metadata/annotations")
                .put(VolumePolicy.STANDBY, random.nextInt(4) == 0 ? "off" : "10s")
                .put(VolumePolicy.PROMOTE, random.nextBoolean() ? "automatic" : "off")
                .put(VolumePolicy.SNAPSHOTS, random.nextInt(4) == 0 ? "off" : "every=1m,keep=3")
                .put(VolumePolicy.BACKUP, random.nextInt(3) == 0 ? "off" : "1m");
        users.setUp(objects);
        keepTaints();
    }

    void act() {
        any(claims(), claim -> {
            String node = world.oneOf(workers, STREAM).name();
            switch (world.random(STREAM).nextInt(15)) {
                case 0, 1 -> request(Type.MOVE, claim, Json.object());
                case 2 -> request(Type.MOVE, claim, Json.object().put("nodeName", node));
                case 3 -> drain(home(claim), 8);
                case 4, 5 -> snapshot(claim);
                case 6, 7 -> any(journal.all(SNAPSHOTS), this::revert);
                case 8 -> request(Type.PROMOTE, claim, Json.object().put("nodeName", node));
                case 9 -> any(journal.all(Resources.VOLUME_OPERATIONS), this::delete);
                case 10 -> users.deleteAPod();
                case 11, 12 ->
                    any(
                            List.copyOf(invariants
                                    .writesBySecond(claim.volumeName())
                                    .keySet()),
                            moment -> undo(claim, moment));
                case 13 -> restore(claim);
                default ->
                    any(
                            journal.all(SNAPSHOTS).stream()
                                    .filter(each -> each.key().name().startsWith("snapshot"))
                                    .toList(),
                            this::delete);
            }
        });
    }

    private <T> void any(List<T> choices, Consumer<T> action) {
        if (!choices.isEmpty()) {
            action.accept(world.oneOf(choices, STREAM));
        }
    }

    List<LocalClaim> claims() {
        return journal.all(Resources.PERSISTENT_VOLUME_CLAIMS).stream()
                .flatMap(claim -> LocalClaim.find(journal.feed(), claim.key()).stream())
                .toList();
    }

    static String home(LocalClaim claim) {
        return VolumeHome.hostnames(claim.volume().view()).getFirst();
    }

    private void delete(StoredObject object) {
        users.delete(object.key(), "Background");
    }

    private void request(Type type, LocalClaim claim, ObjectNode spec) {
        request(type, claim, spec, Json.object());
    }

    private void request(Type type, LocalClaim claim, ObjectNode spec, ObjectNode annotations) {
        if ((type == Type.REVERT || type == Type.RESTORE) && --replacementsLeft < 0) {
            return;
        }
        ResourceKey key = new ResourceKey(Resources.VOLUME_OPERATIONS, NAMESPACE, "operation-" + ++names);
        ObjectNode operation =
                VolumeOperation.draft(key, type, claim.claim().key().name());
        Json.child(operation, "spec").setAll(spec);
        Json.child(operation, "metadata").set("annotations", annotations);
        users.create(operation);
    }

    VolumeUndos undos() {
        return new VolumeUndos(world, journal, invariants, claims());
    }

    /** Takes the other volume along if the command would not warn of two instants. Users take their own snapshots one by one. */
    private void undo(LocalClaim claim, Instant moment) {
        undos().choose(claim, moment).ifPresent(snapshot -> {
            ObjectNode annotations = Json.object();
            for (LocalClaim other : claims()) {
                undos().choose(other, moment)
                        .filter(its -> !its.equals(snapshot) && its.isSimultaneous(snapshot))
                        .filter(its -> !its.name().startsWith("snapshot")
                                && !snapshot.name().startsWith("snapshot"))
                        .ifPresent(its -> annotations.put(
                                VolumeOperation.REVERT_WITH, other.claim().key().name() + "=" + its.name()));
            }
            request(Type.REVERT, claim, Json.object().put("snapshotName", snapshot.name()), annotations);
        });
    }

    private void restore(LocalClaim claim) {
        if (haveBackups()) {
            request(Type.RESTORE, claim, Json.object(), Json.object().put(VolumeOperation.RESTORE_ALL, "true"));
        }
    }

    boolean haveBackups() {
        return claims().stream()
                .noneMatch(claim -> invariants.backups(claim.volumeName()).isEmpty());
    }

    private void snapshot(LocalClaim claim) {
        ObjectNode snapshot =
                Json.object().put("apiVersion", "snapshot.storage.k8s.io/v1").put("kind", "VolumeSnapshot");
        snapshot.putObject("metadata").put("name", "snapshot-" + ++names).put("namespace", NAMESPACE);
        snapshot.withObject("/spec/source")
                .put("persistentVolumeClaimName", claim.claim().key().name());
        users.create(snapshot);
    }

    private void revert(StoredObject snapshot) {
        String name =
                snapshot.view().at("/spec/source/persistentVolumeClaimName").asText();
        LocalClaim.find(journal.feed(), new ResourceKey(Resources.PERSISTENT_VOLUME_CLAIMS, NAMESPACE, name))
                .ifPresent(claim -> request(
                        Type.REVERT,
                        claim,
                        Json.object().put("snapshotName", snapshot.key().name())));
    }

    /** Repeats the evictions, as kubectl does. */
    private void drain(String node, int attempts) {
        if (attempts == 0) {
            users.uncordon();
            return;
        }
        lastsUntil(world.elapsed().plus(REPEAT));
        users.drain(node);
        world.after(REPEAT, () -> drain(node, attempts - 1));
    }

    /** A fault: a machine is switched off, and gets the taint. That stays for a moment after the machine is back. */
    void fence(Run run, int number) {
        String stream = "fault/" + number;
        List<String> homes = claims().stream().map(VolumeOwners::home).toList();
        WorkerMachine any = world.oneOf(workers, stream);
        boolean hitsVolume = world.random(stream).nextInt(4) > 0;
        WorkerMachine worker = workers.stream()
                .filter(each -> hitsVolume && homes.contains(each.name()))
                .findFirst()
                .orElse(any);
        Duration time = world.upTo(Duration.ofSeconds(70), stream).plusSeconds(10);
        String text = "OUT_OF_SERVICE (" + worker.name() + ") for " + time.toSeconds() + " s";
        if (worker.isOff() || !run.fault(number, world.elapsed(), text)) {
            return;
        }
        worker.switchOff(true);
        Duration end = world.elapsed().plus(time).plus(world.upTo(Duration.ofSeconds(10), stream));
        fenced.put(worker.name(), end);
        lastsUntil(end);
        world.after(time, () -> {
            world.trace(() -> "fault " + number + " ends");
            worker.switchOff(false);
        });
        for (int attempt = 0; attempt < 2; attempt++) {
            world.after(
                    world.upTo(time, stream),
                    () -> claims().stream()
                            .filter(claim -> home(claim).equals(worker.name()))
                            .forEach(claim -> request(Type.PROMOTE, claim, Json.object())));
        }
    }

    /** A fault: a disk has no room for copies. */
    void fillDisk(Run run, int number) {
        String node = world.oneOf(workers, "fault/" + number).name();
        Duration time = world.upTo(Duration.ofSeconds(60), "fault/" + number);
        if (run.fault(number, world.elapsed(), "FULL_DISK (" + node + ") for " + time.toSeconds() + " s")) {
            invariants.disk(node).isFull().set(true);
            lastsUntil(world.elapsed().plus(time));
            world.after(time, () -> invariants.disk(node).isFull().set(false));
        }
    }

    /** The machine of the volumes loses its disk, and comes back empty. If that takes long, it gets the taint. */
    void loseDisk() {
        String home = home(claims().getFirst());
        WorkerMachine worker = workers.stream()
                .filter(each -> each.name().equals(home))
                .findFirst()
                .orElseThrow();
        worker.switchOff(true);
        invariants.disk(home).erase();
        Duration time = Duration.ofSeconds(world.random(STREAM).nextBoolean() ? 5 : 100);
        fenced.put(home, world.elapsed().plus(time));
        lastsUntil(world.elapsed().plus(time));
        world.after(time, () -> worker.switchOff(false));
        world.after(Duration.ofSeconds(1), () -> claims().forEach(claim -> invariants.lost(claim.volumeName())));
    }

    private void keepTaints() {
        for (StoredObject node : journal.all(Resources.NODES)) {
            boolean isWanted =
                    fenced.getOrDefault(node.key().name(), Duration.ZERO).compareTo(world.elapsed()) > 0;
            JsonNode taints = node.view().at("/spec/taints");
            if (isWanted != taints.findValuesAsText("key").contains(OUT_OF_SERVICE)) {
                ObjectNode patch = Json.object();
                patch.putObject("metadata").put("resourceVersion", Long.toString(node.revision()));
                ArrayNode wanted = patch.putObject("spec").putArray("taints");
                taints.valueStream()
                        .filter(taint -> !Json.text(taint, "key").equals(OUT_OF_SERVICE))
                        .forEach(wanted::add);
                if (isWanted) {
                    wanted.addObject().put("key", OUT_OF_SERVICE).put("effect", "NoExecute");
                }
                users.patch(node.key(), patch.toString());
            }
        }
        world.after(REPEAT, this::keepTaints);
    }

    private void lastsUntil(Duration end) {
        lastEnd = end.compareTo(lastEnd) > 0 ? end : lastEnd;
    }

    /** Whether all drains have ended, and all machines are back. */
    boolean areDone() {
        return lastEnd.compareTo(world.elapsed()) < 0;
    }

    /**
     * Does what only users can do: they open what a failed revert has left closed, promote the content that a restored cluster has
     * forgotten, and unite the volumes of a pod after only one of them was promoted.
     */
    void repair(Map<String, VolumeMachine> machines, boolean wasRestored) {
        List<VolumeOperation> operations = VolumeOperation.in(journal.feed(), NAMESPACE);
        if (operations.stream()
                .anyMatch(each -> !each.isFinished() && each.phase() != VolumeOperation.Phase.STARTING)) {
            return;
        }
        for (LocalClaim claim : claims()) {
            List<String> having = machines.values().stream()
                    .filter(machine -> machine.disk().volumes().containsKey(claim.volumeName()))
                    .map(VolumeMachine::name)
                    .toList();
            if (VolumeHome.isClosed(claim.volume().view())
                    && operations.stream()
                            .allMatch(each ->
                                    each.object().metadata().finalizers().isEmpty())
                    && invariants.acceptsOpening(claim.volumeName())) {
                ObjectNode patch = Json.object();
                patch.withObject("/metadata/annotations").put(VolumeHome.HOLDER, home(claim));
                users.patch(claim.volume().key(), patch.toString());
                return;
            }
            if (wasRestored && !having.isEmpty() && !having.contains(home(claim))) {
                request(Type.PROMOTE, claim, Json.object().put("nodeName", having.getFirst()));
                return;
            }
        }
        if (claims().stream().map(VolumeOwners::home).distinct().count() > 1) {
            request(Type.MOVE, claims().getFirst(), Json.object());
        }
    }
}
