package dev.troupe.client.advice;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.quantity.Quantity;
import dev.troupe.client.access.Columns;
import dev.troupe.protocol.object.StoredObject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.LongFunction;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The advice for one workload, as a YAML document: a strategic merge patch, after comments that give the reasons. */
public final class Advice {
    private final JsonNode usage;
    private final boolean complete;
    private final List<String> comments = new ArrayList<>();

    private Advice(JsonNode usage) {
        this.usage = usage;
        this.complete = usage.path("missing").isEmpty();
    }

    /** @param usage the workload's week, from {@code /troupe/usage} with {@link #query} */
    public static List<String> lines(StoredObject workload, JsonNode usage) {
        Advice advice = new Advice(usage);
        List<String> path = workload.kind().equals("CronJob")
                ? List.of("spec", "jobTemplate", "spec", "template", "spec")
                : List.of("spec", "template", "spec");
        JsonNode pod = workload.view().at('/' + String.join("/", path));
        advice.comments.add(workload.kind()
                + ' '
                + workload.key().namespace()
                + '/'
                + workload.key().name());
        usage.path("missing")
                .forEach(node -> advice.comments.add("Node " + Json.text(node, "node")
                        + " is missing, so nothing is lowered: " + Json.text(node, "reason")));
        List<String> changes = new ArrayList<>();
        for (String list : List.of("initContainers", "containers")) {
            List<String> entries = pod.path(list)
                    .valueStream()
                    .flatMap(each -> advice.container(each).stream())
                    .toList();
            if (!entries.isEmpty()) {
                changes.add(list + ':');
                changes.addAll(entries);
            }
        }
        if (changes.isEmpty()) {
            advice.comments.add("No change is advised.");
        }
        List<String> lines = new ArrayList<>();
        advice.comments.forEach(comment -> lines.add("# " + comment.replaceAll("[\\p{Cc}\\p{Zl}\\p{Zp}]", " ")));
        // With these, the API refuses the patch for another object.
        lines.addAll(List.of(
                "apiVersion: " + workload.apiVersion(),
                "kind: " + workload.kind(),
                "metadata: {name: \"" + workload.key().name() + "\"}"));
        for (int depth = 0; !changes.isEmpty() && depth < path.size(); depth++) {
            lines.add("  ".repeat(depth) + path.get(depth) + ':');
        }
        changes.forEach(line -> lines.add("  ".repeat(path.size()) + line));
        return lines;
    }

    /** The parameters of the request for a workload's usage. */
    public static Map<String, String> query(ResourceKey key) {
        return Map.of(
                "namespace",
                key.namespace(),
                "object",
                key.resource() + '/' + key.name(),
                "since",
                "7d",
                "metrics",
                Observed.METRICS);
    }

    /** Adds the comments on a container, and returns its entry in the patch; none if nothing changes. */
    private List<String> container(JsonNode container) {
        String name = Json.text(container, "name");
        Sizing cpu = sizing(container, "cpu", Quantity::milliValue);
        Sizing memory = sizing(container, "memory", Quantity::value);
        Observed used = Observed.of(usage, name, cpu.limit());
        if (used.memoryBytes() == 0 && used.oomKills() == 0) {
            comments.add("Container " + name + " was not measured in the last 7 days.");
            return List.of();
        }
        Sizing newCpu = cpu.forCpu(used, complete);
        Sizing newMemory = memory.forMemory(used, complete);
        LongFunction<Quantity> cores = Quantity::ofMillis;
        LongFunction<Quantity> bytes = Quantity::ofBytes;
        comments.add("Container " + name + " was measured for " + extent(used.measured()));
        String throttled = used.throttled() == 0 ? "" : ", throttled " + Math.round(used.throttled() * 100) + '%';
        String killed = used.oomKills() == 0 ? "" : ", OOM kills: " + used.oomKills();
        String peak =
                used.memoryBytes() == 0 ? "no reading" : Math.ceilDiv(used.memoryBytes(), Sizing.MIB) + "Mi (peak)";
        Columns.lines(List.of(
                        new String[] {"", "REQUEST", "LIMIT", "USED"},
                        row("cpu", cpu, newCpu, cores, used.millicores() + "m (95th percentile)" + throttled),
                        row("memory", memory, newMemory, bytes, peak + killed)))
                .forEach(line -> comments.add("  " + line));
        List<String> entry = new ArrayList<>();
        Map.<String, ToLongFunction<Sizing>>of("requests", Sizing::request, "limits", Sizing::limit).entrySet().stream()
                .sorted(Map.Entry.comparingByKey(Comparator.reverseOrder()))
                .forEach(part -> {
                    ToLongFunction<Sizing> of = part.getValue();
                    String values = Stream.concat(
                                    changed("cpu", of.applyAsLong(cpu), of.applyAsLong(newCpu), cores),
                                    changed("memory", of.applyAsLong(memory), of.applyAsLong(newMemory), bytes))
                            .collect(Collectors.joining(", "));
                    if (!values.isEmpty()) {
                        entry.add("    " + part.getKey() + ": {" + values + '}');
                    }
                });
        if (!entry.isEmpty()) {
            entry.addAll(0, List.of("- name: \"" + name + '"', "  resources:"));
        }
        return entry;
    }

    private static Sizing sizing(JsonNode container, String resource, ToLongFunction<Quantity> unit) {
        ToLongFunction<String> read = part -> unit.applyAsLong(Quantity.parse(
                container.path("resources").path(part).path(resource).asText("0")));
        return Sizing.of(read.applyAsLong("requests"), read.applyAsLong("limits"));
    }

    private static String extent(Duration measured) {
        String time = measured.toHours() < 2 ? measured.toMinutes() + " min" : measured.toHours() + " hours";
        if (measured.compareTo(Sizing.ENOUGH_TO_SET) < 0) {
            return time + ". With less than an hour, only a lack of memory leads to advice.";
        }
        return time
                + (measured.compareTo(Sizing.ENOUGH_TO_LOWER) < 0
                        ? ". With less than 3 days, nothing is lowered."
                        : ".");
    }

    private static String[] row(
            String resource, Sizing present, Sizing advised, LongFunction<Quantity> unit, String used) {
        return new String[] {
            resource,
            cell(present.request(), advised.request(), unit),
            cell(present.limit(), advised.limit(), unit),
            used
        };
    }

    private static String cell(long present, long advised, LongFunction<Quantity> unit) {
        return (present == 0 ? "none" : unit.apply(present).toString())
                + (advised == present ? "" : " -> " + unit.apply(advised));
    }

    private static Stream<String> changed(String resource, long present, long advised, LongFunction<Quantity> unit) {
        return advised == present ? Stream.empty() : Stream.of(resource + ": \"" + unit.apply(advised) + '"');
    }
}
