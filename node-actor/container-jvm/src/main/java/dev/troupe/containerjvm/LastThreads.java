package dev.troupe.containerjvm;

import dev.troupe.api.Failures;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.Optional;

/** Finds out what the threads of a JVM are doing, in the short time before it is killed. */
final class LastThreads {
    private static final Duration BETWEEN_DUMPS = Duration.ofMillis(200);

    private volatile String digest = "";

    /** The best that is known so far; empty as long as the container has shown no JVM. */
    String digest() {
        return digest;
    }

    /** Blocks until it is done or interrupted. */
    void take(JvmProcess jvm, long spareThreads) throws InterruptedException {
        digest =
                "The JVM gave no thread dump in time. It may have been in a pause of its garbage collector, or short of CPU.";
        try (AttachedJvm attached = AttachedJvm.to(jvm, spareThreads)) {
            ThreadDump first = dump(attached);
            digest = first.digest(Optional.empty());
            if (first.deadlock().isEmpty()) {
                Thread.sleep(BETWEEN_DUMPS);
                digest = dump(attached).digest(Optional.of(first));
            }
        } catch (IOException e) {
            digest = "There is no thread dump, because " + Failures.text(e) + '.';
        }
    }

    private static ThreadDump dump(AttachedJvm jvm) throws IOException {
        try (InputStream output = jvm.open("Thread.print")) {
            return ThreadDump.parse(output);
        }
    }
}
