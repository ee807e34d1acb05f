package dev.troupe.service.adapter;

import dev.troupe.api.Failures;
import dev.troupe.service.adapter.PortHolders.Port;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The ports that this node needs but another program of the machine uses. */
public final class TakenPorts {
    /** The delay after which a part tries again to open a port. */
    public static final Duration RETRY = Duration.ofSeconds(2);

    private static final Logger LOG = LoggerFactory.getLogger(TakenPorts.class);

    private final Map<String, String> waiting = new ConcurrentSkipListMap<>();

    /**
     * Records that a part of the node cannot open its port, and will retry.
     *
     * @param part the name of the affected part, such as {@code DNS}
     * @param failure the kernel's error
     */
    public void missing(String part, Port port, Throwable failure) {
        String holder = PortHolders.of(port);
        waits(
                part,
                port,
                holder.isEmpty() ? "which cannot be opened: " + Failures.text(failure) : "which is used by " + holder);
    }

    /** Records that a part leaves its port to another program. */
    public void left(String part, Port port, String holder) {
        waits(part, port, "which is used by " + holder);
    }

    private void waits(String part, Port port, String because) {
        String why = part + " waits for " + port + ", " + because;
        if (!why.equals(waiting.put(key(part, port), why))) {
            LOG.warn("{}", why);
        }
    }

    /** Records that a part has its port, or does not need it any more. */
    public void settled(String part, Port port) {
        if (waiting.remove(key(part, port)) != null) {
            LOG.info("{} does not wait for {} any more", part, port);
        }
    }

    private static String key(String part, Port port) {
        return part + ' ' + port;
    }

    /** Describes which parts wait for which ports, and who uses these. The text is empty if none waits. */
    public String told() {
        return String.join("; ", waiting.values());
    }
}
