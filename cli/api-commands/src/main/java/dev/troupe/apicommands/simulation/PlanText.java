package dev.troupe.apicommands.simulation;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.Json;
import dev.troupe.host.terminal.TerminalText;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** A plan's report for people. */
public final class PlanText {
    private PlanText() {}

    /** The lines of a report. */
    public static List<String> of(JsonNode report) {
        List<String> lines = new ArrayList<>();
        section(lines, "Objects", objects(report.path("objects")));
        section(
                lines,
                "Pods",
                report.path("workloads").valueStream().map(PlanText::workload).toList());
        section(
                lines,
                "Warnings",
                report.path("warnings").valueStream().map(PlanText::finding).toList());
        section(
                lines,
                "Problems",
                report.path("problems").valueStream().map(PlanText::finding).toList());
        lines.add(summary(report));
        return lines;
    }

    private static void section(List<String> lines, String heading, List<String> entries) {
        if (!entries.isEmpty()) {
            lines.add(heading);
            entries.forEach(entry -> lines.add("  " + TerminalText.line(entry)));
            lines.add("");
        }
    }

    private static List<String> objects(JsonNode objects) {
        List<String> lines = new ArrayList<>();
        for (JsonNode object : objects) {
            String served = object.has("served") ? " (served " + Json.text(object, "served") + ")" : "";
            if (!Json.text(object, "result").equals("unchanged") || !served.isEmpty()) {
                lines.add(Json.text(object, "result") + "  " + subject(object) + served);
            }
        }
        if (lines.size() < objects.size()) {
            lines.add(objects.size() - lines.size() + " unchanged");
        }
        return lines;
    }

    private static String workload(JsonNode workload) {
        String changes = changes(List.of(workload));
        if (workload.path("hidden").asBoolean()) {
            return "workloads that you may not read: " + changes;
        }
        String nodes = workload.path("startedOn").properties().stream()
                .map(node -> node.getValue().asInt() + " on " + node.getKey())
                .collect(Collectors.joining(", ", " (", ")"));
        int count = workload.path("startedOn").size();
        return subject(workload) + ": " + changes
                + (count == 0 ? "" : count <= 3 ? nodes : " (on " + count + " nodes)");
    }

    /** {@code 3 pods restart, 1 starts}. */
    private static String changes(List<JsonNode> workloads) {
        List<String> parts = new ArrayList<>();
        for (String verb : List.of("restart", "start", "stop")) {
            int count = workloads.stream()
                    .mapToInt(workload -> workload.path(verb).asInt())
                    .sum();
            if (count > 0) {
                parts.add((parts.isEmpty() ? counted(count, "pod") : count) + " " + verb + (count == 1 ? "s" : ""));
            }
        }
        return parts.isEmpty() ? "no pod starts or stops" : String.join(", ", parts);
    }

    private static String finding(JsonNode finding) {
        String type = Json.text(finding, "type") + "  ";
        if (finding.path("hidden").asBoolean()) {
            return type + counted(finding.path("count").asInt(), "object") + " that you may not read";
        }
        boolean counts = finding.has("pods") && !Json.text(finding, "kind").equals("Pod");
        String pods = counts ? ", " + counted(finding.path("pods").asInt(), "pod") : "";
        return type + subject(finding) + pods + ": "
                + Json.text(finding, "message").replace('\n', ' ');
    }

    private static String subject(JsonNode entry) {
        String namespace = Json.text(entry, "namespace");
        return Json.text(entry, "kind") + ' ' + (namespace.isEmpty() ? "" : namespace + '/') + Json.text(entry, "name");
    }

    private static String summary(JsonNode report) {
        return "Plan: " + changes(report.path("workloads").valueStream().toList()) + "; "
                + counted(report.path("problems").size(), "problem") + ", "
                + counted(report.path("warnings").size(), "warning") + ". The cluster was not changed.";
    }

    private static String counted(int count, String noun) {
        return count + " " + noun + (count == 1 ? "" : "s");
    }
}
