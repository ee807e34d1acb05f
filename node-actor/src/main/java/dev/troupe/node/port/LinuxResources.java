package dev.troupe.node.port;

import java.util.Map;

/**
 * Limits as settings of control groups; 0 and empty mean not set.
 *
 * @param cpuShares weight relative to other groups, 2 to 262144
 * @param cpuQuotaMicros CPU time in each period; -1 removes a limit
 * @param cpuPeriodMicros the length of that period, usually 100000
 * @param memoryLimitBytes hard limit
 * @param oomScoreAdj -1000 to 1000
 * @param cpusetCpus the processors that may be used, such as {@code 0-3,5}
 * @param cpusetMems the memory nodes that may be used, such as {@code 0}
 * @param hugepageLimitBytes the limits of huge pages by page size, such as {@code 2MB}
 * @param unified raw files of cgroup v2
 */
public record LinuxResources(
        long cpuShares,
        long cpuQuotaMicros,
        long cpuPeriodMicros,
        long memoryLimitBytes,
        int oomScoreAdj,
        String cpusetCpus,
        String cpusetMems,
        Map<String, Long> hugepageLimitBytes,
        Map<String, String> unified) {

    /** No limits. */
    public static final LinuxResources NONE = new LinuxResources(0, 0, 0, 0, 0, "", "", Map.of(), Map.of());

    public LinuxResources {
        if (memoryLimitBytes < 0 || cpuShares < 0 || cpuPeriodMicros < 0) {
            throw new IllegalArgumentException("negative limit: cpuShares=" + cpuShares + " cpuPeriodMicros="
                    + cpuPeriodMicros + " memoryLimitBytes=" + memoryLimitBytes);
        }
        hugepageLimitBytes = Map.copyOf(hugepageLimitBytes);
        unified = Map.copyOf(unified);
    }

    /** CPU and memory only. */
    public static LinuxResources of(
            long cpuShares, long cpuQuotaMicros, long cpuPeriodMicros, long memoryLimitBytes, int oomScoreAdj) {
        return new LinuxResources(
                cpuShares, cpuQuotaMicros, cpuPeriodMicros, memoryLimitBytes, oomScoreAdj, "", "", Map.of(), Map.of());
    }

    /** The same limits with other files of cgroup v2. */
    public LinuxResources withUnified(Map<String, String> others) {
        return new LinuxResources(
                cpuShares,
                cpuQuotaMicros,
                cpuPeriodMicros,
                memoryLimitBytes,
                oomScoreAdj,
                cpusetCpus,
                cpusetMems,
                hugepageLimitBytes,
                others);
    }

    /** The same limits on other CPUs, as {@code 0-3,5}. In an update, empty leaves the CPUs as they are. */
    public LinuxResources withCpusetCpus(String other) {
        return new LinuxResources(
                cpuShares,
                cpuQuotaMicros,
                cpuPeriodMicros,
                memoryLimitBytes,
                oomScoreAdj,
                other,
                cpusetMems,
                hugepageLimitBytes,
                unified);
    }

    /** The same limits with other limits of huge pages: bytes by page size, as {@code 2MB}. */
    public LinuxResources withHugepageLimits(Map<String, Long> others) {
        return new LinuxResources(
                cpuShares,
                cpuQuotaMicros,
                cpuPeriodMicros,
                memoryLimitBytes,
                oomScoreAdj,
                cpusetCpus,
                cpusetMems,
                others,
                unified);
    }
}
