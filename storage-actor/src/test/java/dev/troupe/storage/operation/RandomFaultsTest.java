package dev.troupe.storage.operation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.api.Resources;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.volume.copy.VolumeCopy;
import dev.troupe.protocol.volume.copy.VolumeHome;
import dev.troupe.protocol.volume.copy.VolumePolicy;
import dev.troupe.protocol.volume.operation.VolumeOperation;
import dev.troupe.protocol.volume.operation.VolumeOperation.Type;
import java.time.Duration;
import java.util.Objects;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** Moves and promotions of a pod's two volumes, with faults between any two steps. {@link ModelNodes} checks for one writer. */
class RandomFaultsTest {
    private static final List<String> NODES = List.of("n1", "n2", "n3");
    private static final List<String> VOLUMES = List.of("data", "log");

    private final long seed = Long.getLong("troupe.random.seed", 1);
    private final Random random = new Random(seed);
    private final OperatedCluster cluster = new OperatedCluster();
    private final Map<String, List<String>> written = new HashMap<>();
    private final Map<String, String> homes = new HashMap<>();
    private final Set<String> protectedVolumes = new HashSet<>();
    private int moves;

    @Test
    void onlyAPromotionLosesWritesAndEvenThenTheyStayOnTheirNode() {
        System.out.println("seed " + seed);
        cluster.addVolume("log");
        cluster.wanted.add("log");
        cluster.objects.delete(cluster.pod().key());
        cluster.annotate(OperatedCluster.CLASS, VolumePolicy.STANDBY, "10s");
        cluster.settle();
        for (String volume : VOLUMES) {
            written.put(volume, new ArrayList<>(cluster.content(volume)));
            homes.put(volume, "n1");
        }
        for (int step = 0; step < Integer.getInteger("troupe.random.steps", 8_000); step++) {
            work(step);
            if (random.nextInt(40) == 0) {
                disturb();
            }
            VOLUMES.forEach(this::check);
        }
        NODES.forEach(node -> cluster.setReady(node, true));
        cluster.pass(Duration.ofMinutes(10));
        for (String volume : VOLUMES) {
            assertThat(VolumeHome.isClosed(cluster.nodes.volume(volume).view())).isFalse();
        }
        assertThat(moves).isGreaterThan(10);
    }

    private <T> void any(Collection<T> all, Consumer<T> action) {
        if (!all.isEmpty()) {
            action.accept(List.copyOf(all).get(random.nextInt(all.size())));
        }
    }

    private void work(int step) {
        switch (random.nextInt(10)) {
            case 0, 1 -> any(cluster.objects.committed(Resources.VOLUME_COPIES), cluster.nodes::execute);
            case 2 -> any(cluster.objects.committed(Resources.PODS), cluster.nodes::run);
            case 3 -> {
                cluster.replacePod();
                any(
                        VOLUMES,
                        volume -> cluster.nodes.writers(volume).forEach(pod -> {
                            Objects.requireNonNull(cluster.nodes.files.get(pod.header().nodeName() + "/" + volume)).add("w" + step);
                            Objects.requireNonNull(written.get(volume)).add("w" + step);
                        }));
            }
            default -> any(cluster.queue, cluster::reconcile);
        }
    }

    private void disturb() {
        List<StoredObject> operations = cluster.objects.committed(Resources.VOLUME_OPERATIONS);
        int choice = random.nextInt(16);
        switch (choice) {
            case 0 -> any(NODES, node -> cluster.setReady(node, false));
            case 1 -> any(NODES, cluster::fence);
            case 2, 3, 4, 5, 6 -> NODES.forEach(node -> cluster.setReady(node, true));
            case 7 -> cluster.restart();
            case 8 -> any(operations, operation -> cluster.objects.delete(operation.key()));
            case 9 -> cluster.advance(Duration.ofMinutes(2));
            default -> {}
        }
        operations.stream()
                .map(VolumeOperation::new)
                .filter(operation -> operation.isFinished() && !Facts.isHeld(operation))
                .forEach(operation -> cluster.objects.erase(operation.object().key()));
        if (operations.size() < 3 && (choice == 1 || choice > 9)) {
            any(VOLUMES, volume -> cluster.request(choice == 1 ? Type.PROMOTE : Type.MOVE, "claimName", volume));
        }
    }

    private void check(String volume) {
        String home = cluster.nodes.home(volume);
        String before = homes.put(volume, home);
        if (!home.equals(before)) {
            moves++;
            assertThat(cluster.nodes.files.get(before + "/" + volume))
                    .as("the old copy")
                    .isEqualTo(written.get(volume));
            if (VolumeOperation.in(cluster.objects, "shop").stream()
                    .anyMatch(operation -> operation.type() == Type.PROMOTE
                            && operation.phase() == VolumeOperation.Phase.SWITCHING
                            && operation.volumes().contains(volume))) {
                assertThat(cluster.nodes.away).contains(before);
                written.put(volume, new ArrayList<>(cluster.content(volume)));
            }
        }
        assertThat(cluster.content(volume).equals(written.get(volume)))
                .as("all writes are in " + volume)
                .isTrue();
        List<VolumeCopy.Phase> standbys = cluster.copies().stream()
                .filter(copy -> copy.purpose() == VolumeCopy.Purpose.STANDBY
                        && copy.volume().equals(volume))
                .filter(copy -> !copy.isToBeDiscarded())
                .map(VolumeCopy::phase)
                .toList();
        if (standbys.contains(VolumeCopy.Phase.READY)) {
            protectedVolumes.add(volume);
        } else if (protectedVolumes.remove(volume)) {
            assertThat(standbys).as("only a promotion uses up the last standby").contains(VolumeCopy.Phase.INSTALLED);
        }
    }
}
