package dev.troupe.node.plan.eviction;

import com.typesafe.config.Config;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/**
 * The settings for evictions that are not urgent. The maps have the names of signals as keys.
 *
 * @param minimumReclaim how far above a threshold, hard or soft, evictions end
 * @param maxPodGrace the longest grace period of a pod that is evicted for a soft threshold
 */
public record SoftEviction(
        Map<String, Threshold> thresholds, Map<String, DiskThresholds.Least> minimumReclaim, Duration maxPodGrace) {
    public static final SoftEviction NONE = new SoftEviction(Map.of(), Map.of(), Duration.ZERO);

    /** @param grace how long less than {@code least} must be free before a pod is evicted */
    public record Threshold(DiskThresholds.Least least, Duration grace) {}

    /** @param node the object {@code troupe.node} */
    static SoftEviction of(Config node) {
        Map<String, Threshold> thresholds = new HashMap<>();
        Map<String, DiskThresholds.Least> reclaims = new HashMap<>();
        for (EvictionSignal signal : EvictionSignal.values()) {
            String name = signal.setting();
            String soft = node.getString("eviction-soft." + name);
            if (!soft.isEmpty()) {
                Duration grace = node.getDuration("eviction-soft-grace-period." + name);
                if (!grace.isPositive()) {
                    throw new IllegalArgumentException("eviction-soft-grace-period." + name
                            + " must be more than 0, because eviction-soft." + name + " is " + soft);
                }
                thresholds.put(name, new Threshold(DiskThresholds.Least.parse(soft), grace));
            }
            String reclaim = node.getString("eviction-minimum-reclaim." + name);
            if (!reclaim.isEmpty()) {
                reclaims.put(name, DiskThresholds.Least.parse(reclaim));
            }
        }
        Duration maxPodGrace = node.getDuration("eviction-max-pod-grace-period");
        if (maxPodGrace.isNegative()) {
            throw new IllegalArgumentException("eviction-max-pod-grace-period is negative: " + maxPodGrace);
        }
        return new SoftEviction(Map.copyOf(thresholds), Map.copyOf(reclaims), maxPodGrace);
    }
}
