package dev.troupe.service.plan;

import dev.troupe.api.IpFamily;
import java.util.Comparator;

/**
 * A chain that sends a packet to one of {@code count} backends, each with the same probability. All Services with that
 * number of backends share it: a map lists the backends by the packet's destination.
 *
 * @param atNodePort whether the packet was sent to a node port, at any address
 * @param marked whether its reply must return through this node
 * @param count how many backends there are
 */
record BackendSelectionChain(boolean atNodePort, boolean marked, int count)
        implements Comparable<BackendSelectionChain> {
    private static final Comparator<BackendSelectionChain> ORDER = Comparator.comparing(BackendSelectionChain::marked)
            .thenComparing(BackendSelectionChain::atNodePort)
            .thenComparingInt(BackendSelectionChain::count);

    @Override
    public int compareTo(BackendSelectionChain other) {
        return ORDER.compare(this, other);
    }

    String name() {
        return (atNodePort ? "node_port_" : "address_") + (marked ? "marked_" : "") + count;
    }

    BackendSelectionChain unmarked() {
        return new BackendSelectionChain(atNodePort, false, count);
    }

    /** Creates the chain; a marked one needs the unmarked one. */
    String script(IpFamily family) {
        String ip = NftFamily.of(family).ip();
        String chain = NftablesScript.table(family) + " " + name();
        StringBuilder rules = new StringBuilder();
        if (marked) {
            rules.append(rule(chain, "meta mark set meta mark or " + ServiceTable.MARK))
                    .append(rule(chain, "goto " + unmarked().name()));
        } else {
            String map = atNodePort ? ServiceTable.NODE_BACKENDS : ServiceTable.BACKENDS;
            for (String protocol : ServiceTable.PROTOCOLS) {
                rules.append(rule(
                        chain,
                        "dnat " + ip + " to " + (atNodePort ? "" : ip + " daddr . ") + protocol
                                + " dport . numgen random mod " + count + " map @" + map + "_" + protocol));
            }
        }
        return "add chain " + chain + "\n" + rules;
    }

    private static String rule(String chain, String rule) {
        return "add rule " + chain + " " + rule + "\n";
    }
}
