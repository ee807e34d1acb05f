package dev.troupe.apicommands.simulation;

import dev.troupe.host.terminal.TerminalText;
import dev.troupe.protocol.simulation.PlanReport;
import dev.troupe.protocol.simulation.PlanReport.FindingEntry;
import dev.troupe.protocol.simulation.PlanReport.ObjectEntry;
import dev.troupe.protocol.simulation.PlanReport.WorkloadEntry;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** A plan's report for people. */
public final class PlanText {
    private static final int MAX_NAMED_NODES = 3;

    private PlanText() {}

    /** The lines of a report. */
    public static List<String> of(PlanReport report) {
        List<String> lines = new ArrayList<>();
        section(lines, "Objects", objects(report.objects()));
        section(
                lines,
                "Pods",
                report.workloads().stream().map(PlanText::workload).toList());
        section(
                lines,
                "Warnings",
                report.warnings().stream().map(PlanText::finding).toList());
        section(
                lines,
                "Problems",
                report.problems().stream().map(PlanText::finding).toList());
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

    private static List<String> objects(List<ObjectEntry> objects) {
        List<String> lines = new ArrayList<>();
        for (ObjectEntry object : objects) {
            String served = object.served().isEmpty() ? "" : " (served " + object.served() + ")";
            if (!object.result().equals(ObjectEntry.UNCHANGED) || !served.isEmpty()) {
                lines.add(object.result() + "  " + subject(object.kind(), object.namespace(), object.name()) + served);
            }
        }
        if (lines.size() < objects.size()) {
            lines.add(objects.size() - lines.size() + " unchanged");
        }
        return lines;
    }

    private static String workload(WorkloadEntry workload) {
        String changes = changes(List.of(workload));
        if (workload.hidden()) {
            return "workloads that you may not read: " + changes;
        }
        return subject(workload.kind(), workload.namespace(), workload.name()) + ": " + changes
                + nodes(workload.startedOn());
    }

    private static String nodes(@Nullable Map<String, Integer> startedOn) {
        if (startedOn == null || startedOn.isEmpty()) {
            return "";
        }
        if (startedOn.size() > MAX_NAMED_NODES) {
            return " (on " + startedOn.size() + " nodes)";
        }
        return startedOn.entrySet().stream()
                .map(node -> node.getValue() + " on " + node.getKey())
                .collect(Collectors.joining(", ", " (", ")"));
    }

    /** {@code 3 pods restart, 1 starts}. */
    private static String changes(List<WorkloadEntry> workloads) {
        List<String> parts = new ArrayList<>();
        addChange(
                parts,
                "restart",
                workloads.stream().mapToInt(WorkloadEntry::restart).sum());
        addChange(
                parts,
                "start",
                workloads.stream().mapToInt(WorkloadEntry::start).sum());
        addChange(
                parts, "stop", workloads.stream().mapToInt(WorkloadEntry::stop).sum());
        return parts.isEmpty() ? "no pod starts or stops" : String.join(", ", parts);
    }

    private static void addChange(List<String> parts, String verb, int count) {
        if (count > 0) {
            parts.add((parts.isEmpty() ? counted(count, "pod") : count) + " " + verb + (count == 1 ? "s" : ""));
        }
    }

    private static String finding(FindingEntry finding) {
        String type = finding.type() + "  ";
        if (finding.hidden()) {
            return type + counted(finding.count(), "object") + " that you may not read";
        }
        boolean counts = finding.pods() > 0 && !finding.kind().equals("Pod");
        String pods = counts ? ", " + counted(finding.pods(), "pod") : "";
        String message = Objects.requireNonNullElse(finding.message(), "").replace('\n', ' ');
        return type + subject(finding.kind(), finding.namespace(), finding.name()) + pods + ": " + message;
    }

    private static String subject(String kind, String namespace, String name) {
        return kind + ' ' + (namespace.isEmpty() ? "" : namespace + '/') + name;
    }

    private static String summary(PlanReport report) {
        return "Plan: " + changes(report.workloads()) + "; "
                + counted(report.problems().size(), "problem") + ", "
                + counted(report.warnings().size(), "warning") + ". The cluster was not changed.";
    }

    private static String counted(int count, String noun) {
        return count + " " + noun + (count == 1 ? "" : "s");
    }
}
