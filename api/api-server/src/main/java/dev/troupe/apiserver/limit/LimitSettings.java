package dev.troupe.apiserver.limit;

import com.typesafe.config.Config;
import java.time.Duration;

/**
 * The section {@code troupe.api.limits}.
 *
 * @param connections the maximum number of open connections
 * @param firstRequest how long a connection may be open without an authenticated request
 * @param idle how long any other connection may be open without an active request
 * @param reads together with {@code writes} the number of concurrent requests, which priority levels share
 * @param writes is added to {@code reads} to give that number
 * @param transfer the time limit for receiving the body of a request, and for sending a response
 * @param bodyBytes the total size of the large bodies of active requests
 * @param answerBytes the total size of the large responses that clients have not read yet
 */
public record LimitSettings(
        int connections,
        Duration firstRequest,
        Duration idle,
        int reads,
        int writes,
        Duration transfer,
        long bodyBytes,
        long answerBytes) {

    public LimitSettings {
        if (connections < 1 || reads < 1 || writes < 1) {
            throw new IllegalArgumentException("troupe.api.limits: connections, reads and writes must be at least 1");
        }
    }

    /** Reads the settings from their own section of the configuration. */
    public static LimitSettings from(Config limits) {
        return new LimitSettings(
                limits.getInt("connections"),
                limits.getDuration("first-request"),
                limits.getDuration("idle"),
                limits.getInt("reads"),
                limits.getInt("writes"),
                limits.getDuration("transfer"),
                bytes(limits, "body-bytes"),
                bytes(limits, "answer-bytes"));
    }

    /** The number of concurrent requests, as kube-apiserver calculates it from its two settings. */
    public int requests() {
        return reads + writes;
    }

    /** A size in bytes, or a percentage of the maximum heap size. */
    private static long bytes(Config limits, String name) {
        String text = limits.getString(name).strip();
        if (!text.endsWith("%")) {
            return limits.getBytes(name);
        }
        return Runtime.getRuntime().maxMemory() / 100 * Integer.parseInt(text.substring(0, text.length() - 1));
    }
}
