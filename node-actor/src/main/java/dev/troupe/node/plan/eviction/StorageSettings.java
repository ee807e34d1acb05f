package dev.troupe.node.plan.eviction;

import com.typesafe.config.Config;
import dev.troupe.node.plan.image.ImageGarbage;
import java.time.Duration;

/**
 * The settings for full disks, and for other scarce resources.
 *
 * @param memory how much memory must be free, otherwise pods are evicted
 * @param pids the same for process ids
 * @param mostImagesTold how many images the Node object lists, the largest
 * @param pressureTransition how long the node reports pressure after a shortage was last seen
 */
public record StorageSettings(
        ImageGarbage.Policy images,
        DiskThresholds thresholds,
        DiskThresholds.Least memory,
        DiskThresholds.Least pids,
        int mostImagesTold,
        Duration pressureTransition,
        SoftEviction soft) {

    /** @param node the object {@code troupe.node} */
    public static StorageSettings of(Config node) {
        return new StorageSettings(
                new ImageGarbage.Policy(
                        node.getInt("image-gc-high-threshold-percent"),
                        node.getInt("image-gc-low-threshold-percent"),
                        node.getDuration("image-minimum-gc-age"),
                        node.getDuration("image-maximum-gc-age")),
                DiskThresholds.of(node.getConfig("eviction-hard")),
                DiskThresholds.Least.parse(node.getString("eviction-hard.memory.available")),
                DiskThresholds.Least.parse(node.getString("eviction-hard.pid.available")),
                node.getInt("node-status-max-images"),
                node.getDuration("eviction-pressure-transition-period"),
                SoftEviction.of(node));
    }
}
