package dev.troupe.plan.report;

import dev.troupe.protocol.simulation.FindingType;
import dev.troupe.protocol.simulation.PlanReport;
import dev.troupe.protocol.simulation.PlanReport.FindingEntry;
import dev.troupe.protocol.simulation.PlanReport.ObjectEntry;
import dev.troupe.protocol.simulation.PlanReport.StoppedPod;
import dev.troupe.protocol.simulation.PlanReport.WorkloadEntry;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Collects the result of a plan. A subject is null if the caller may not read it; then it is only counted. */
public final class PlanReporter {
    private final List<ObjectEntry> objects = new ArrayList<>();
    private final List<WorkloadEntry> workloads = new ArrayList<>();
    private final List<WorkloadEntry> hiddenWorkloads = new ArrayList<>();

    /** With the number of pods that each concerns. */
    private final Map<Finding, Integer> findings = new LinkedHashMap<>();

    private record Finding(FindingType type, @Nullable FindingSubject subject, String message) {}

    /**
     * @param result one of the constants of {@link ObjectEntry}
     * @return the position of the new entry, for {@link #served}
     */
    public int object(FindingSubject subject, String result) {
        objects.add(new ObjectEntry(subject.kind(), subject.namespace(), subject.name(), result, ""));
        return objects.size() - 1;
    }

    /** Notes how much Troupe would serve of the Ingress at a position among the objects. */
    public void served(int position, String served) {
        ObjectEntry entry = objects.get(position);
        objects.set(position, new ObjectEntry(entry.kind(), entry.namespace(), entry.name(), entry.result(), served));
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

    /** Of a hidden workload, only the counts are kept. */
    void workload(
            @Nullable FindingSubject subject,
            int restart,
            int start,
            int stop,
            List<StoppedPod> stoppedPods,
            Map<String, Integer> startedOn) {
        if (subject == null) {
            hiddenWorkloads.add(WorkloadEntry.ofHidden(restart, start, stop));
        } else {
            workloads.add(new WorkloadEntry(
                    false,
                    subject.kind(),
                    subject.namespace(),
                    subject.name(),
                    restart,
                    start,
                    stop,
                    stoppedPods,
                    startedOn));
        }
    }

    /** @param revision of the cluster that was copied */
    public PlanReport toReport(long revision) {
        List<WorkloadEntry> allWorkloads = new ArrayList<>(workloads);
        if (!hiddenWorkloads.isEmpty()) {
            allWorkloads.add(WorkloadEntry.ofHidden(
                    hiddenWorkloads.stream().mapToInt(WorkloadEntry::restart).sum(),
                    hiddenWorkloads.stream().mapToInt(WorkloadEntry::start).sum(),
                    hiddenWorkloads.stream().mapToInt(WorkloadEntry::stop).sum()));
        }
        List<FindingEntry> problems = new ArrayList<>();
        List<FindingEntry> warnings = new ArrayList<>();
        findings.entrySet().stream()
                .sorted(Comparator.comparing(entry -> entry.getKey().type()))
                .forEach(entry -> (entry.getKey().type().isProblem() ? problems : warnings)
                        .add(toEntry(entry.getKey(), entry.getValue())));
        return new PlanReport(revision, List.copyOf(objects), allWorkloads, problems, warnings);
    }

    private static FindingEntry toEntry(Finding finding, int count) {
        FindingSubject subject = finding.subject();
        if (subject == null) {
            return FindingEntry.ofHidden(finding.type(), count);
        }
        return new FindingEntry(
                finding.type().id(),
                false,
                0,
                subject.kind(),
                subject.namespace(),
                subject.name(),
                count,
                finding.message());
    }
}
