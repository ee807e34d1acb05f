package dev.troupe.apicommands.advice;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Failures;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.limits.LimitDefaults;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.simulation.FindingType;
import dev.troupe.protocol.simulation.PlanReport;
import dev.troupe.protocol.simulation.PlanReport.FindingEntry;
import dev.troupe.protocol.usage.UsageReport;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/** The advice for one workload, as a YAML document: a strategic merge patch, after comments that give the reasons. */
public final class Advice {
    private static final Set<String> REFUSALS =
            Set.of(FindingType.REFUSED.id(), FindingType.PODS_REFUSED.id(), FindingType.NO_NODE.id());

    private final List<String> comments = new ArrayList<>();

    /** Sends a request to {@code /troupe/plan}. */
    public interface Trial {
        JsonNode plan(ObjectNode request) throws IOException, InterruptedException;
    }

    private Advice() {}

    /** @param answer the workload's week, from {@code /troupe/usage} with {@link #query} */
    public static List<String> lines(
            StoredObject workload, JsonNode answer, PresentPods pods, List<StoredObject> limitRanges, Trial trial)
            throws InterruptedException {
        Advice advice = new Advice();
        UsageReport usage = UsageReport.read(answer);
        String podSpec =
                workload.kind().equals("CronJob") ? "/spec/jobTemplate/spec/template/spec" : "/spec/template/spec";
        JsonNode pod = workload.tree().at(podSpec);
        limitRanges.forEach(
                range -> LimitDefaults.apply(range.view(), Json.object().set("spec", pod)));
        ResourceKey key = workload.key();
        advice.comments.add(workload.kind() + ' ' + key.namespace() + '/' + key.name());
        usage.missing()
                .forEach(node -> advice.comments.add(
                        "Node " + node.node() + " is missing, so nothing is lowered: " + node.reason()));
        ObjectNode changes = Json.object();
        for (String list : List.of("initContainers", "containers")) {
            for (JsonNode container : pod.path(list)) {
                new ContainerAdvice(container, usage, pods, limitRanges, advice.comments)
                        .entry()
                        .ifPresent(entry -> changes.withArray(list).add(entry));
            }
        }
        // With these, the API refuses the patch for another object.
        ObjectNode identity =
                Json.object().put("apiVersion", workload.apiVersion()).put("kind", workload.kind());
        identity.putObject("metadata").put("name", key.name());
        ObjectNode patch = identity.deepCopy();
        patch.withObject(podSpec).setAll(changes);
        boolean advised = !changes.isEmpty() && !advice.isRefused(workload, patch, trial);
        if (!advised) {
            advice.comments.add(changes.isEmpty() ? "No change is advised." : "The patch would fail, and is left out.");
        }
        List<String> lines = new ArrayList<>();
        advice.comments.forEach(comment -> lines.add("# " + comment.replaceAll("[\\p{Cc}\\p{Zl}\\p{Zp}]", " ")));
        lines.addAll(PatchYaml.lines(advised ? patch : identity));
        return lines;
    }

    /** Rolls the patch out in a copy of the cluster, and adds comments on the result. */
    private boolean isRefused(StoredObject workload, ObjectNode patch, Trial trial) throws InterruptedException {
        ObjectNode manifest = patch.deepCopy();
        Stream.of("paused", "suspend")
                .filter(workload.view().path("spec")::has)
                .forEach(field -> Json.child(manifest, "spec").put(field, false));
        // A manager that owns no field removes none, so that the apply acts as a patch.
        ObjectNode request = Json.object().put("fieldManager", "troupe-advise");
        request.put("namespace", workload.key().namespace()).putArray("objects").add(manifest);
        PlanReport report;
        try {
            report = PlanReport.read(trial.plan(request));
        } catch (IOException e) {
            comments.add("The patch was not tried, so its pods may be refused or find no node: " + Failures.text(e));
            return false;
        }
        for (FindingEntry finding : report.findings()) {
            String name = finding.hidden() ? "a hidden object" : finding.name();
            comments.add("A trial of the patch reports " + finding.type() + " for " + name + ": "
                    + Objects.requireNonNullElse(finding.message(), ""));
        }
        boolean refused = report.findings().stream().map(FindingEntry::type).anyMatch(REFUSALS::contains);
        if (!refused && report.workloads().isEmpty() && !workload.kind().equals("CronJob")) {
            comments.add("The patch was not tried on a pod, because the workload would start none now.");
        }
        return refused;
    }

    /** The parameters of the request for the usage of a workload or a pod. */
    public static Map<String, String> query(ResourceKey key, String since) {
        String metrics = Observed.METRICS + ',' + ObservedJvm.METRICS;
        String object = key.resource() + '/' + key.name();
        return Map.of("namespace", key.namespace(), "object", object, "since", since, "metrics", metrics);
    }
}
