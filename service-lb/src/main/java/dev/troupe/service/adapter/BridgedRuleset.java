package dev.troupe.service.adapter;

import dev.troupe.api.Failures;
import dev.troupe.service.port.PacketFilter;
import java.io.IOException;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Rules that also apply to packets between two pods of one node. Each script checks that this is still enabled. */
public final class BridgedRuleset implements PacketFilter {
    private static final Logger LOG = LoggerFactory.getLogger(BridgedRuleset.class);
    private final PacketFilter next;
    private final BridgeNetfilter bridged;
    private final String without;
    private volatile boolean warned;

    /**
     * The rules of this process's network namespace.
     *
     * @param without the consequence if the kernel does not pass bridged packets to the rules, for the log
     */
    public BridgedRuleset(String without) {
        this(new NftCommand(), new BridgeNetfilter(), without);
    }

    BridgedRuleset(PacketFilter next, BridgeNetfilter bridged, String without) {
        this.next = next;
        this.bridged = bridged;
        this.without = without;
    }

    @Override
    public void apply(String script) throws IOException {
        try {
            bridged.show();
            warned = false;
        } catch (IOException e) {
            if (!warned) {
                LOG.error("{}: {}", without, Failures.text(e));
                warned = true;
            }
        }
        next.apply(script);
    }

    @Override
    public Optional<String> check(String script) {
        return next.check(script);
    }
}
