package dev.troupe.plan.report;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.protocol.simulation.FindingType;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Collects the result of a plan. A subject is null if the caller may not read it; then it is only counted. */
public final class PlanReporter {
    private final ArrayNode objects = Json.array();
    private final ArrayNode workloads = Json.array();
    private final Map<String, Integer> hiddenPods = new LinkedHashMap<>();

    /** With the number of pods that each concerns. */
    private final Map<Finding, Integer> findings = new LinkedHashMap<>();

    private record Finding(FindingType type, @Nullable FindingSubject subject, String message) {}

    /**
     * @param result {@code created}, {@code changed}, {@code unchanged} or {@code refused}
     * @return the new entry, for details
     */
    public ObjectNode object(FindingSubject subject, String result) {
        ObjectNode entry = objects.addObject();
        subject.putInto(entry);
        return entry.put("result", result);
    }

    /** Adds a finding about an object. */
    public void add(FindingType type, @Nullable FindingSubject subject, String message) {
        add(type, subject, message, subject == null ? 1 : 0);
    }

    /** Adds a finding about one pod of a workload; equal ones are counted. */
    public void addPod(FindingType type, @Nullable FindingSubject workload, String message) {
        add(type, workload, message, 1);
    }

    private void add(FindingType type, @Nullable FindingSubject subject, String message, int count) {
        findings.merge(new Finding(type, subject, subject == null ? "" : message), count, Integer::sum);
    }

    /** Returns the new entry, for details; one that goes nowhere if the workload is hidden. */
    ObjectNode workload(@Nullable FindingSubject subject, int restart, int start, int stop) {
        if (subject == null) {
            hiddenPods.merge("restart", restart, Integer::sum);
            hiddenPods.merge("start", start, Integer::sum);
            hiddenPods.merge("stop", stop, Integer::sum);
            return Json.object();
        }
        ObjectNode entry = workloads.addObject();
        subject.putInto(entry);
        return entry.put("restart", restart).put("start", start).put("stop", stop);
    }

    /** @param revision of the cluster that was copied */
    public ObjectNode toJson(long revision) {
        ObjectNode report = Json.object().put("revision", revision);
        report.set("objects", objects);
        ArrayNode pods = workloads.deepCopy();
        if (!hiddenPods.isEmpty()) {
            hiddenPods.forEach(pods.addObject().put("hidden", true)::put);
        }
        report.set("workloads", pods);
        ArrayNode problems = report.putArray("problems");
        ArrayNode warnings = report.putArray("warnings");
        findings.entrySet().stream()
                .sorted(Comparator.comparing(entry -> entry.getKey().type()))
                .forEach(entry -> (entry.getKey().type().isProblem() ? problems : warnings)
                        .add(toJson(entry.getKey(), entry.getValue())));
        return report;
    }

    private static ObjectNode toJson(Finding finding, int count) {
        ObjectNode entry = Json.object().put("type", finding.type().id());
        FindingSubject subject = finding.subject();
        if (subject == null) {
            return entry.put("hidden", true).put("count", count);
        }
        subject.putInto(entry);
        if (count > 0) {
            entry.put("pods", count);
        }
        return entry.put("message", finding.message());
    }
}
