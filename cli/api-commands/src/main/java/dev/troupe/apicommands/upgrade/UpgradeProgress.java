package dev.troupe.apicommands.upgrade;

import dev.troupe.api.Failures;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.function.Consumer;

/** Prints the steps of an upgrade, and what it waits for. */
public final class UpgradeProgress {
    private static final Duration PAUSE = Duration.ofSeconds(1);
    private static final Duration SILENCE = Duration.ofSeconds(15);

    private final Consumer<String> output;
    private final InstantSource clock;
    private final Consumer<Duration> sleep;
    private final Instant start;
    private Instant printed;

    /** Fails with the reason why it must be repeated. */
    interface Attempt<T> {
        T run() throws IOException;
    }

    public UpgradeProgress(Consumer<String> output, InstantSource clock, Consumer<Duration> sleep) {
        this.output = output;
        this.clock = clock;
        this.sleep = sleep;
        this.start = clock.instant();
        this.printed = start;
    }

    /** Prints a line, with the time since the start. */
    void say(String line) {
        printed = clock.instant();
        Duration passed = Duration.between(start, printed);
        output.accept("%2d:%02d %s".formatted(passed.toMinutes(), passed.toSecondsPart(), line));
    }

    /** Waits a moment. Prints the reason if nothing was printed for a while. */
    void pause(String reason) {
        if (!clock.instant().isBefore(printed.plus(SILENCE))) {
            say("waiting: " + reason);
        }
        sleep.accept(PAUSE);
    }

    /** Repeats an attempt until it succeeds, is refused, or the time is over. */
    <T> T await(Duration limit, Attempt<T> attempt) throws IOException {
        Instant end = clock.instant().plus(limit);
        while (true) {
            try {
                return attempt.run();
            } catch (UpgradeNodes.Refusal e) {
                throw e;
            } catch (IOException e) {
                if (!clock.instant().isBefore(end)) {
                    throw new IOException("after " + limit.toSeconds() + " s, " + Failures.text(e));
                }
                pause(Failures.text(e));
            }
        }
    }
}
