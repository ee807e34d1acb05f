package dev.troupe.scheduler;

import com.typesafe.config.Config;
import dev.troupe.api.StopAfter;
import dev.troupe.protocol.pod.ExclusivePods;
import dev.troupe.protocol.time.BackOff;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/**
 * Settings of the scheduler; see {@code reference.conf}.
 *
 * @param name it schedules the pods with this {@code spec.schedulerName}
 * @param percentageOfNodesToScore 1 to 100; 0 for a value that depends on the size of the cluster
 * @param weights the weights of scores by name, where they differ from the defaults
 * @param stopAfter the default for pods with a volume that only one node may have; a pod may choose another time
 */
public record SchedulerSettings(
        String name,
        int percentageOfNodesToScore,
        BackOff backOff,
        Duration longestParking,
        Map<String, Integer> weights,
        StopAfter stopAfter) {

    public SchedulerSettings {
        if (percentageOfNodesToScore < 0 || percentageOfNodesToScore > 100) {
            throw new IllegalArgumentException(
                    "percentage-of-nodes-to-score must be 0 to 100: " + percentageOfNodesToScore);
        }
        weights.forEach((score, weight) -> {
            if (weight < 0) {
                throw new IllegalArgumentException("a weight must not be negative: " + score + " = " + weight);
            }
        });
        weights = Map.copyOf(weights);
    }

    /** Reads {@code troupe.scheduler}. */
    public static SchedulerSettings from(Config config) {
        Config scheduler = config.getConfig("troupe.scheduler");
        Map<String, Integer> weights = new HashMap<>();
        Config configured = scheduler.getConfig("weights");
        configured.root().keySet().forEach(score -> weights.put(score, configured.getInt(score)));
        return new SchedulerSettings(
                scheduler.getString("name"),
                scheduler.getInt("percentage-of-nodes-to-score"),
                new BackOff(scheduler.getDuration("first-backoff"), scheduler.getDuration("longest-backoff")),
                scheduler.getDuration("longest-parking"),
                weights,
                ExclusivePods.parseDefault(config.getString(ExclusivePods.DEFAULT_SETTING)));
    }
}
