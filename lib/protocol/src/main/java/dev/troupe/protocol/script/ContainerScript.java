package dev.troupe.protocol.script;

import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * What a simulated container does. Times count from its start, or from the moment at which it got this script.
 *
 * @param log the lines that it prints
 * @param ending when and how it ends, or empty if it ends as it would without a script
 * @param unready how long its readiness probe fails
 */
public record ContainerScript(List<String> log, Optional<Ending> ending, Duration unready, boolean pullFails) {
    public static final ContainerScript NONE = new ContainerScript(List.of(), Optional.empty(), Duration.ZERO, false);

    /** How the main process ends. */
    public sealed interface Ending {
        record Never() implements Ending {}

        /** @param times how many instances of the container end so */
        record Exit(int code, boolean isOutOfMemory, Duration after, int times) implements Ending {}
    }
}
