package dev.troupe.protocol.metrics;

import dev.troupe.protocol.object.UserInfo;
import java.util.List;
import java.util.concurrent.CompletionStage;

/** The add-ons that serve custom and external metrics as aggregated APIs, such as KEDA and prometheus-adapter. */
@FunctionalInterface
public interface MetricAdapters {

    /**
     * Asks the adapter of the query's API. The stage completes within seconds. It fails if the caller may not read the
     * metric, if there is no adapter, or if its answer is not a list of amounts.
     */
    CompletionStage<List<Value>> read(UserInfo caller, Query query);

    /** An API of metrics. */
    enum Api {
        /** {@code custom.metrics.k8s.io}: about objects of the cluster. */
        CUSTOM,
        /** {@code external.metrics.k8s.io}: about anything else. */
        EXTERNAL
    }

    /**
     * A request for one metric.
     *
     * @param path the segments after the namespace, not encoded
     * @param labelSelector selects objects, or the series of an external metric; empty for all
     * @param metricLabelSelector selects the series of a custom metric; empty for all
     */
    record Query(Api api, String namespace, List<String> path, String labelSelector, String metricLabelSelector) {
        public Query {
            path = List.copyOf(path);
        }
    }

    /**
     * One item of an answer.
     *
     * @param object the name of the object that it describes; empty for an external metric
     * @param millis thousandths, never negative
     */
    record Value(String object, long millis) {}
}
