package dev.troupe.workload.guard;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Conditions;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Timestamps;
import dev.troupe.controller.ObjectWriter;
import dev.troupe.controller.ReconcileResult;
import dev.troupe.protocol.controller.EventRecorder;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.workload.guard.plan.GuardNotes.Guarding;
import dev.troupe.workload.guard.plan.GuardNotes.Report;
import dev.troupe.workload.guard.plan.GuardPhase;
import dev.troupe.workload.guard.plan.GuardSteps;
import dev.troupe.workload.guard.plan.GuardedWorkload;
import dev.troupe.workload.plan.GuardedTemplate;
import io.prometheus.metrics.core.metrics.Gauge;
import io.prometheus.metrics.model.snapshots.Unit;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Shows the state of guards as conditions, events and a metric. */
final class GuardReports {
    private static final Gauge FAILED = Gauge.builder()
            .name("troupe_rollout_failed_timestamp_seconds")
            .help("When the guard of a workload last found a bad change, until the next change.")
            .labelNames("namespace", "kind", "workload", "reason")
            .withoutExemplars()
            .register();

    private final ObjectWriter writer;
    private final EventRecorder events;
    private final Map<ResourceKey, List<String>> series = new HashMap<>();

    GuardReports(ObjectWriter writer, EventRecorder events) {
        this.writer = writer;
        this.events = events;
    }

    /** Records an event if the report is new. Any thread may call this. */
    void announce(StoredObject workload, @Nullable Guarding before, @Nullable Guarding after) {
        if (after != null
                && after.report().phase() != GuardPhase.ARMED
                && (before == null || !before.report().equals(after.report()))) {
            GuardPhase phase = after.report().phase();
            events.record(
                    workload,
                    "",
                    phase.status().equals("True") ? "Normal" : "Warning",
                    "Rollout" + phase.reason(),
                    after.report().message(),
                    RolloutGuard.NAME);
        }
    }

    /** @param guard null removes the conditions */
    CompletionStage<ReconcileResult> show(GuardedWorkload workload, @Nullable Guarding guard) {
        StoredObject object = workload.object();
        ArrayNode changes = Json.array();
        if (guard == null) {
            forget(object.key());
            Stream.of(GuardedTemplate.REPORT, GuardedTemplate.CONDITION)
                    .filter(type -> !Conditions.find(object.view(), type).isMissingNode())
                    .forEach(type -> changes.addObject().put("type", type).put("$patch", "delete"));
        } else {
            Report report = guard.report();
            GuardedTemplate verdict = GuardSteps.verdict(guard);
            measure(object, report);
            Stream.of(
                            condition(
                                    GuardedTemplate.REPORT,
                                    report.phase().status(),
                                    report.phase().reason(),
                                    report.message()),
                            condition(
                                    GuardedTemplate.CONDITION,
                                    verdict.status(),
                                    verdict.reason(),
                                    workload.templateHash()))
                    .filter(wanted -> !isShown(object, wanted))
                    .forEach(wanted -> changes.add(
                            wanted.put("lastTransitionTime", Timestamps.format(Instant.ofEpochMilli(report.at())))));
        }
        if (changes.isEmpty()) {
            return ReconcileResult.nothing();
        }
        ObjectNode patch = Json.object();
        patch.putObject("metadata").put("uid", object.header().uid());
        patch.putObject("status").set("conditions", changes);
        return ReconcileResult.of(writer.strategicStatus(object.key(), patch));
    }

    private static ObjectNode condition(String type, String status, String reason, String message) {
        return Json.object()
                .put("type", type)
                .put("status", status)
                .put("reason", reason)
                .put("message", message);
    }

    private static boolean isShown(StoredObject object, ObjectNode wanted) {
        JsonNode shown = Conditions.find(object.view(), Json.text(wanted, "type"));
        return wanted.propertyStream().allMatch(field -> field.getValue().equals(shown.path(field.getKey())));
    }

    private void measure(StoredObject object, Report report) {
        List<String> labels = List.of(
                object.key().namespace(),
                object.kind(),
                object.key().name(),
                report.phase().reason());
        if (!labels.equals(series.get(object.key()))) {
            forget(object.key());
        }
        if (report.phase().status().equals("False")) {
            series.put(object.key(), labels);
            FAILED.labelValues(labels.toArray(String[]::new)).set(Unit.millisToSeconds(report.at()));
        }
    }

    void forget(ResourceKey workload) {
        if (series.remove(workload) instanceof List<String> labels) {
            FAILED.remove(labels.toArray(String[]::new));
        }
    }

    void forgetAll() {
        List.copyOf(series.keySet()).forEach(this::forget);
    }
}
