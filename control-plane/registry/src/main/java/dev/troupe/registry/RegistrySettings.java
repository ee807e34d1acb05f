package dev.troupe.registry;

import com.typesafe.config.Config;
import java.time.Duration;

/**
 * The section {@code troupe.registry}, whose reference.conf explains each entry.
 *
 * @param keepUnused how long an unused image is kept, or zero to keep it for ever
 */
public record RegistrySettings(
        boolean enabled,
        long maxBytes,
        long maxNamespaceBytes,
        long maxLayerBytes,
        int maxNamespaceImages,
        int minFreePercent,
        Duration keepUnused,
        int keepNewestTags,
        Duration keepDeleted,
        boolean backup) {

    public RegistrySettings {
        require(maxBytes > 0, "max-size must be above 0", maxBytes);
        require(maxNamespaceBytes > 0, "max-namespace-size must be above 0", maxNamespaceBytes);
        require(maxLayerBytes > 0, "max-layer-size must be above 0", maxLayerBytes);
        require(maxNamespaceImages > 0, "max-namespace-images must be above 0", maxNamespaceImages);
        require(minFreePercent >= 0 && minFreePercent <= 100, "min-free-percent must be from 0 to 100", minFreePercent);
        require(!keepUnused.isNegative(), "keep-unused must not be negative", keepUnused);
        require(keepNewestTags >= 0, "keep-newest-tags must not be negative", keepNewestTags);
        // The layers of a push in progress belong to no image yet.
        require(keepDeleted.toHours() >= 1, "keep-deleted must be at least 1 h", keepDeleted);
    }

    private static void require(boolean holds, String rule, Object value) {
        if (!holds) {
            throw new IllegalArgumentException("troupe.registry." + rule + ", but is " + value);
        }
    }

    /** @param root a control node's whole configuration */
    public static RegistrySettings from(Config root) {
        Config config = root.getConfig("troupe.registry");
        return new RegistrySettings(
                config.getBoolean("enabled"),
                config.getBytes("max-size"),
                config.getBytes("max-namespace-size"),
                config.getBytes("max-layer-size"),
                config.getInt("max-namespace-images"),
                config.getInt("min-free-percent"),
                config.getDuration("keep-unused"),
                keptTags(config),
                config.getDuration("keep-deleted"),
                config.getBoolean("backup"));
    }

    private static int keptTags(Config config) {
        return config.getString("keep-newest-tags").equals("all")
                ? Integer.MAX_VALUE
                : config.getInt("keep-newest-tags");
    }
}
