package dev.troupe.protocol.simulation;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonInclude.Include;
import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.protocol.history.HistoryJson;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The answer of {@code /troupe/plan}. Types and results are texts, because a newer server may send others.
 *
 * @param revision the revision of the cluster that was copied
 */
public record PlanReport(
        long revision,
        List<ObjectEntry> objects,
        List<WorkloadEntry> workloads,
        List<FindingEntry> problems,
        List<FindingEntry> warnings) {

    /**
     * What becomes of an object of the request.
     *
     * @param result one of the constants of this record, or {@code replaced} in the report of a move
     * @param served how much of an Ingress Troupe would serve; it is empty for all other objects
     */
    @JsonInclude(Include.NON_EMPTY)
    public record ObjectEntry(String kind, String namespace, String name, String result, String served) {
        public static final String CREATED = "created";
        public static final String CHANGED = "changed";
        public static final String UNCHANGED = "unchanged";
        public static final String REFUSED = "refused";
    }

    /**
     * How many pods of a workload restart, start and stop.
     *
     * @param hidden whether this is the sum of the workloads that the caller may not read, which has only the three counts
     * @param startedOn the number of new pods on each node
     */
    @JsonInclude(Include.NON_NULL)
    public record WorkloadEntry(
            @JsonInclude(Include.NON_DEFAULT) boolean hidden,
            @JsonInclude(Include.NON_EMPTY) String kind,
            @JsonInclude(Include.NON_EMPTY) String namespace,
            @JsonInclude(Include.NON_EMPTY) String name,
            int restart,
            int start,
            int stop,
            @Nullable List<StoppedPod> stoppedPods,
            @Nullable Map<String, Integer> startedOn) {

        /** Returns the entry for the workloads that the caller may not read. */
        public static WorkloadEntry ofHidden(int restart, int start, int stop) {
            return new WorkloadEntry(true, "", "", "", restart, start, stop, null, null);
        }
    }

    /** A pod that stops or restarts, and the node on which it runs now. */
    public record StoppedPod(String name, String node) {}

    /**
     * A problem or a warning.
     *
     * @param type the {@link FindingType#id}
     * @param hidden whether it is about objects that the caller may not read; then it has only a type and their count
     * @param pods how many pods it concerns, or 0 if it is about the object itself
     */
    @JsonInclude(Include.NON_NULL)
    public record FindingEntry(
            String type,
            @JsonInclude(Include.NON_DEFAULT) boolean hidden,
            @JsonInclude(Include.NON_DEFAULT) int count,
            @JsonInclude(Include.NON_EMPTY) String kind,
            @JsonInclude(Include.NON_EMPTY) String namespace,
            @JsonInclude(Include.NON_EMPTY) String name,
            @JsonInclude(Include.NON_DEFAULT) int pods,
            @Nullable String message) {

        /** Returns the entry for findings about objects that the caller may not read. */
        public static FindingEntry ofHidden(FindingType type, int count) {
            return new FindingEntry(type.id(), true, count, "", "", "", 0, null);
        }
    }

    /** Reads the report of a server of any version. */
    public static PlanReport read(JsonNode json) {
        return HistoryJson.read(json, PlanReport.class);
    }

    /** Returns the problems, and then the warnings. */
    public List<FindingEntry> findings() {
        return Stream.concat(problems.stream(), warnings.stream()).toList();
    }
}
