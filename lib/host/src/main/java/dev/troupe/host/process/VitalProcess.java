package dev.troupe.host.process;

import dev.troupe.api.Failures;
import java.io.IOException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A process that a node's preferred threads wait for. With a lower priority than theirs, they would starve it. */
public final class VitalProcess {
    /** The nice value of those threads. */
    public static final int NICE = -10;

    private static final Logger LOG = LoggerFactory.getLogger(VitalProcess.class);

    private VitalProcess() {}

    /** Gives a process with one thread this nice value. If the host refuses that, it runs as it is. */
    public static void prefer(long pid) {
        try {
            Subprocess.output("renice", Integer.toString(NICE), "-p", Long.toString(pid));
        } catch (IOException e) {
            LOG.info("cannot raise the priority of process {}: {}", pid, Failures.text(e));
        }
    }
}
