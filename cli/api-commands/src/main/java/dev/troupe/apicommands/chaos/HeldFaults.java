package dev.troupe.apicommands.chaos;

import dev.troupe.apicommands.chaos.load.Connection;
import dev.troupe.protocol.chaos.ChaosSpan;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/** Faults of nodes that a program begins and ends one by one, as a test does. They are in the history like those of a scenario. Not thread-safe. */
public final class HeldFaults {
    private static final ScheduledFault.Details NO_DETAILS =
            new ScheduledFault.Details(List.of(), "", "", Duration.ZERO);

    private final ChaosTarget target;
    private final ChaosTarget.Hosts hosts;
    private final SpanWriter history;
    private final RunSpans spans;
    private final Map<String, Held> byNode = new LinkedHashMap<>();

    private record Held(ChaosSpan span, Runnable repair) {}

    /**
     * Begins a run, which keeps other runs out until {@link #finish}.
     *
     * @param say receives progress messages, a line each
     */
    public HeldFaults(ChaosTarget target, Consumer<String> say) throws IOException, InterruptedException {
        String run = new RunProgress(say, Duration.ZERO).run();
        this.target = target;
        this.hosts = target.open(run);
        this.history = new SpanWriter(target.cluster(), say);
        this.spans = new RunSpans(run, history::put);
        try (Connection connection = target.cluster().connect()) {
            connection.create("/api/v1/namespaces", "{\"metadata\":{\"name\":\"" + run + "\"}}");
        }
    }

    /**
     * @param action one that damages a node
     * @param lasts counts only on machines, where each fault ends by itself
     * @return what was done, as {@code cut the power of node-2}
     * @throws IllegalArgumentException if this cluster cannot take the fault
     */
    public String begin(FaultAction action, String node, Duration lasts) throws InterruptedException {
        ScheduledFault fault =
                new ScheduledFault(node, action, Duration.ZERO, lasts, new FaultTarget.Node(node, ""), NO_DETAILS);
        check(fault);
        ChaosSpan span = spans.begin(fault, List.of(new ChaosSpan.Subject("Node", "", node, "")), Instant.now());
        try {
            byNode.put(node, new Held(span, hosts.inflict(fault)));
        } catch (RuntimeException failed) {
            spans.abort(span, Instant.now());
            throw failed;
        }
        return span.text();
    }

    private void check(ScheduledFault fault) {
        String node = fault.node();
        List<String> problems = new ArrayList<>(target.problems(fault, Set.of(node)));
        if (byNode.containsKey(node)) {
            problems.add(node + " is broken already; repair it first");
        }
        List<String> control = target.cluster().controlNodes();
        if (control.contains(node)) {
            Set<String> down = target.cluster().down();
            long broken = control.stream()
                    .filter(each -> each.equals(node) || byNode.containsKey(each) || down.contains(each))
                    .count();
            if (broken * 2 >= control.size()) {
                problems.add("without " + node + ", the control nodes would have no majority");
            }
        }
        if (!problems.isEmpty()) {
            throw new IllegalArgumentException(problems.getFirst());
        }
    }

    /** Repairs a node, if it is broken. On machines it waits until the fault has ended. */
    public void end(String node) {
        Held held = byNode.get(node);
        if (held != null) {
            held.repair().run();
            byNode.remove(node);
            spans.end(held.span(), Instant.now());
        }
    }

    public List<String> brokenNodes() {
        return List.copyOf(byNode.keySet());
    }

    /** Repairs all nodes, and ends the run. */
    public void finish() throws IOException, InterruptedException {
        try (hosts;
                history) {
            try {
                brokenNodes().forEach(this::end);
            } finally {
                hosts.finish();
            }
        }
    }
}
