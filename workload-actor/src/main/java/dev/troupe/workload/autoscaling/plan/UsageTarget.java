package dev.troupe.workload.autoscaling.plan;

import java.util.Collection;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The usage that pods should have on average. */
sealed interface UsageTarget {

    /** Compares the usage of these pods, in thousandths by name, with the target. */
    Usage compare(Map<String, Long> millis);

    /** What a pod without a measurement is assumed to use when others use too little. */
    long assumedMillis(String pod);

    /** Adds amounts that are not negative. Stops at the largest number, because an overflow would look like no load. */
    static long sum(Collection<Long> amounts) {
        long sum = 0;
        for (long amount : amounts) {
            sum = amount > Long.MAX_VALUE - sum ? Long.MAX_VALUE : sum + amount;
        }
        return sum;
    }

    /**
     * @param ratio usage divided by target
     * @param averageMillis thousandths for each pod
     * @param utilization percentage of the requests; null for targets without requests
     */
    record Usage(double ratio, long averageMillis, @Nullable Integer utilization) {}

    /** A percentage of what the pods request. */
    record Utilization(int percent, Map<String, Long> requestMillis) implements UsageTarget {
        private static final int ALL = 100;

        @Override
        public Usage compare(Map<String, Long> millis) {
            long used = 0;
            long requested = 0;
            for (Map.Entry<String, Long> pod : millis.entrySet()) {
                used += pod.getValue();
                requested += requestMillis.getOrDefault(pod.getKey(), 0L);
            }
            if (requested == 0) {
                throw new MetricUnavailable("no metrics returned matched known pods");
            }
            int utilization = (int) Math.min(Integer.MAX_VALUE, used * ALL / requested);
            return new Usage((double) utilization / percent, used / millis.size(), utilization);
        }

        @Override
        public long assumedMillis(String pod) {
            return requestMillis.getOrDefault(pod, 0L) * Math.max(ALL, percent) / ALL;
        }
    }

    /** An amount for each pod. */
    record AverageValue(long targetMillis) implements UsageTarget {
        @Override
        public Usage compare(Map<String, Long> millis) {
            long average = sum(millis.values()) / millis.size();
            return new Usage((double) average / targetMillis, average, null);
        }

        @Override
        public long assumedMillis(String pod) {
            return targetMillis;
        }
    }
}
