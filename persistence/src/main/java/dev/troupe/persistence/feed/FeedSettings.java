package dev.troupe.persistence.feed;

import com.typesafe.config.Config;
import java.time.Duration;

/**
 * Settings of the feed, {@code troupe.persistence.feed}.
 *
 * @param windowRows the number of recent rows from which watches can resume
 * @param windowBytes the maximum size of these rows in bytes
 * @param holeTimeout how long to wait for a missing row before it is read from the database
 * @param pushMaxBytes the maximum size of a message to another node; the receiver reads larger rows from the database
 */
public record FeedSettings(int windowRows, long windowBytes, Duration holeTimeout, int pushMaxBytes) {

    /** @param config the section {@code troupe.persistence.feed} */
    public static FeedSettings from(Config config) {
        return new FeedSettings(
                config.getInt("window-rows"),
                config.getBytes("window-bytes"),
                config.getDuration("hole-patience"),
                Math.toIntExact(config.getBytes("push-max-bytes")));
    }
}
