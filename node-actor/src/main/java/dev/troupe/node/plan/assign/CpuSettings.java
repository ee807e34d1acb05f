package dev.troupe.node.plan.assign;

import com.typesafe.config.Config;
import dev.troupe.api.Failures;
import io.fabric8.kubernetes.api.model.Quantity;
import java.util.Set;

/**
 * Whether Guaranteed pods get CPUs of their own.
 *
 * @param exclusive whether {@code cpu-manager-policy} is {@code static}
 * @param reserved {@code reserved-system-cpus}; may be empty
 * @param reservedMilliCpu what is not allocatable: these CPUs, or else {@code reserved.cpu}
 */
public record CpuSettings(boolean exclusive, Set<Integer> reserved, long reservedMilliCpu) {
    public CpuSettings {
        reserved = Set.copyOf(reserved);
        if (exclusive && reservedMilliCpu <= 0) {
            throw new IllegalArgumentException("cpu-manager-policy = static needs reserved-system-cpus or reserved.cpu,"
                    + " so that a CPU is left for the other containers");
        }
    }

    /** @param node the object at {@code troupe.node} */
    public static CpuSettings of(Config node) {
        String policy = node.getString("cpu-manager-policy");
        if (!policy.equals("none") && !policy.equals("static")) {
            throw new IllegalArgumentException("cpu-manager-policy must be none or static, not " + policy);
        }
        Set<Integer> reserved;
        try {
            reserved = CpuSets.parse(node.getString("reserved-system-cpus"));
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("reserved-system-cpus: " + Failures.text(e), e);
        }
        String amount = node.getString("reserved.cpu");
        long milli = amount.isEmpty()
                ? 0
                : new Quantity(amount).getNumericalAmount().movePointRight(3).longValue();
        return new CpuSettings(policy.equals("static"), reserved, reserved.isEmpty() ? milli : reserved.size() * 1000L);
    }
}
