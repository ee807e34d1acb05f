package dev.troupe.node.plan.eviction;

import com.typesafe.config.Config;
import io.fabric8.kubernetes.api.model.Quantity;

/** How much of the node's file systems must be free, by the signals of a kubelet's {@code evictionHard}. */
public record DiskThresholds(Least nodeBytes, Least nodeInodes, Least imageBytes, Least imageInodes) {

    /** A fraction of the file system, or an absolute amount. */
    public record Least(double part, long amount) {
        /** @param text {@code 10%} or {@code 1Gi}; empty for no threshold */
        static Least parse(String text) {
            if (text.isEmpty()) {
                return new Least(0, 0);
            }
            if (text.endsWith("%")) {
                double percent = Double.parseDouble(text.substring(0, text.length() - 1));
                if (percent < 0 || percent > 100) {
                    throw new IllegalArgumentException("neither a fraction nor an amount of a file system: " + text);
                }
                return new Least(percent / 100, 0);
            }
            return new Least(0, new Quantity(text).getNumericalAmount().longValueExact());
        }

        boolean isMet(long free, long all) {
            return all > 0 && free < least(all);
        }

        /** The amount, for a resource of this size. */
        public long of(long all) {
            return (long) least(all);
        }

        private double least(long all) {
            return Math.max(amount, part * all);
        }
    }

    /** @param evictionHard the object {@code troupe.node.eviction-hard} */
    public static DiskThresholds of(Config evictionHard) {
        return new DiskThresholds(
                Least.parse(evictionHard.getString("nodefs.available")),
                Least.parse(evictionHard.getString("nodefs.inodesFree")),
                Least.parse(evictionHard.getString("imagefs.available")),
                Least.parse(evictionHard.getString("imagefs.inodesFree")));
    }
}
