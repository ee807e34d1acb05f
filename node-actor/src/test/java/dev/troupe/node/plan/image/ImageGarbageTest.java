package dev.troupe.node.plan.image;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.node.disk.DiskSpace;
import dev.troupe.node.port.ContainerState;
import dev.troupe.node.port.ContainerSummary;
import dev.troupe.node.port.ImageFacts;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Which images are removed, in which order, and until when. */
class ImageGarbageTest {
    private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");
    private static final ImageGarbage.Policy POLICY =
            new ImageGarbage.Policy(85, 80, Duration.ofMinutes(2), Duration.ZERO);
    private static final ImageFacts A = image("a", false);
    private static final ImageFacts B = image("b", false);
    private static final ImageFacts C = image("c", false);
    private static final ImageFacts PAUSE = image("pause", true);
    private static final List<ImageFacts> ALL = List.of(A, B, C, PAUSE);

    private static ImageFacts image(String name, boolean pinned) {
        return new ImageFacts(
                "sha256:" + name, List.of("r/" + name + ":1"), List.of("r/" + name + "@sha256:d"), 10, 0L, "", pinned);
    }

    private static Instant after(int minutes) {
        return START.plus(Duration.ofMinutes(minutes));
    }

    @Test
    void theLeastRecentlyUsedGoesFirst() {
        ImageGarbage garbage = ImageGarbage.begin(START)
                .seen(ALL, Set.of("sha256:a", "r/b:1", "r/c@sha256:d"), START)
                .seen(ALL, Set.of("sha256:a", "r/c:1"), after(1))
                .seen(ALL, Set.of("r/a:1"), after(2));
        assertThat(garbage.next(ALL, Set.of(), POLICY, after(5))).contains(B);
        assertThat(garbage.next(List.of(A, C, PAUSE), Set.of(), POLICY, after(5)))
                .contains(C);
        assertThat(garbage.next(List.of(A, PAUSE), Set.of(), POLICY, after(5))).contains(A);
        assertThat(garbage.next(List.of(PAUSE), Set.of(), POLICY, after(5))).isEmpty();
    }

    @Test
    void whatIsUsedOrHasJustComeStays() {
        ImageGarbage garbage =
                ImageGarbage.begin(START).seen(List.of(A), Set.of(), START).seen(List.of(A, B), Set.of(), after(4));
        assertThat(garbage.next(List.of(A, B), Set.of("r/a:1"), POLICY, after(5)))
                .isEmpty();
        assertThat(garbage.next(List.of(A, B), Set.of("r/a:1"), POLICY, after(6)))
                .contains(B);
    }

    @Test
    void unusedForTooLongGoesHoweverMuchRoomThereIs() {
        ImageGarbage.Policy policy = new ImageGarbage.Policy(85, 80, Duration.ofMinutes(2), Duration.ofMinutes(60));
        ImageGarbage garbage = ImageGarbage.begin(START)
                .seen(List.of(A, B), Set.of(), START)
                .seen(List.of(A, B), Set.of("r/a:1"), after(50));
        assertThat(garbage.nextOutdated(ALL, Set.of(), policy, after(60))).isEmpty();
        assertThat(garbage.nextOutdated(ALL, Set.of(), policy, after(61))).contains(B);
        assertThat(garbage.nextOutdated(List.of(A), Set.of(), policy, after(61)))
                .isEmpty();
        assertThat(garbage.nextOutdated(ALL, Set.of(), POLICY, after(61))).isEmpty();
    }

    @Test
    void goesFromTheUpperThresholdToTheLower() {
        assertThat(ImageGarbage.isFull(new DiskSpace(1000, 160, 0, 0), POLICY)).isFalse();
        DiskSpace full = new DiskSpace(1000, 150, 0, 0);
        assertThat(ImageGarbage.isFull(full, POLICY)).isTrue();
        assertThat(ImageGarbage.bytesToFree(full, POLICY)).isEqualTo(50);
        assertThat(ImageGarbage.isFull(full, new ImageGarbage.Policy(100, 80, Duration.ZERO, Duration.ZERO)))
                .isFalse();
        assertThatThrownBy(() -> new ImageGarbage.Policy(80, 81, Duration.ZERO, Duration.ZERO))
                .hasMessageContaining("image-gc-low-threshold-percent (81)");
    }

    @Test
    void aCollectionEndsWhenThereIsRoomOrEnoughHasGone() {
        DiskSpace full = new DiskSpace(1000, 150, 0, 0);
        ImageCollection collection = ImageCollection.begin(true, true, full, POLICY);
        assertThat(collection.needsRoom(full, POLICY, false)).isTrue();
        assertThat(collection.removed(10).needsRoom(full, POLICY, false)).isTrue();
        assertThat(collection.removed(50).needsRoom(full, POLICY, false)).isFalse();
        assertThat(collection.needsRoom(new DiskSpace(1000, 200, 0, 0), POLICY, false))
                .isFalse();
        assertThat(ImageCollection.begin(true, false, full, POLICY).needsRoom(full, POLICY, false))
                .isFalse();
    }

    @Test
    void failuresAreToldAsAKubeletDoes() {
        DiskSpace full = new DiskSpace(8L << 30, 1 << 30, 0, 0);
        ImageCollection collection = ImageCollection.begin(true, true, full, POLICY);
        assertThat(collection.tooLittle(full))
                .isEqualTo("Insufficient free disk space on the node's image filesystem (88% of 8.0 GiB used). Failed"
                        + " to free sufficient space by deleting unused images (freed 0 bytes). Investigate disk usage,"
                        + " as it could be used by active images, logs, volumes, or other data.");
        assertThat(collection.removalFailure()).isEmpty();
        assertThat(collection.notRemoved("sha256:a", "Read-only file system").removalFailure())
                .contains("wanted to free 644245094 bytes, but freed 0 bytes space with errors in image deletion:"
                        + " Read-only file system");
    }

    @Test
    void knowsImagesByTheNamesThatPodsHaveForThem() {
        ContainerSummary dead = new ContainerSummary(
                "1", "2", "c", 0, ContainerState.EXITED, START, "r/a:1", "sha256:a", Map.of(), Map.of());
        Set<String> used = ImagesInUse.of(
                List.of(dead),
                List.of("busybox", "r.example:5000/x/y:2", "r.example/z:1@sha256:" + "0".repeat(64), "NOT A NAME"));
        assertThat(used)
                .containsExactlyInAnyOrder(
                        "r/a:1",
                        "sha256:a",
                        "docker.io/library/busybox:latest",
                        "r.example:5000/x/y:2",
                        "r.example/z@sha256:" + "0".repeat(64));
    }
}
