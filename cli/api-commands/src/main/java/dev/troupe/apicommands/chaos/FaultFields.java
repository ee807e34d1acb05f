package dev.troupe.apicommands.chaos;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.ApiException;
import dev.troupe.api.ConfigTree;
import dev.troupe.api.Failures;
import dev.troupe.api.GoDuration;
import dev.troupe.api.Json;
import dev.troupe.api.select.LabelSelector;
import dev.troupe.apicommands.chaos.FaultAction.Field;
import dev.troupe.apicommands.chaos.check.WorkloadName;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Reads and writes the faults of a scenario. Reading throws {@link IllegalArgumentException} with the field and the cause. */
public final class FaultFields {
    private static final Duration USUAL_LENGTH = Duration.ofSeconds(30);
    private static final Duration USUAL_DELAY = Duration.ofMillis(100);
    private static final List<String> NODE_AIMS = List.of(Field.NODE, Field.NODE_OF, Field.ACTIVE_CONTROL_NODE);
    private static final List<String> POD_AIM = List.of(Field.NAMESPACE, Field.SELECTOR, ScenarioOrigin.COMMAND);

    private FaultFields() {}

    /** All fields that a fault can have. */
    public static List<String> names() {
        return Arrays.stream(FaultAction.values())
                .flatMap(action -> known(action).stream())
                .distinct()
                .toList();
    }

    private static List<String> known(FaultAction action) {
        List<String> known = new ArrayList<>(List.of(Field.ACTION, Field.AT));
        known.addAll(action.fields());
        if (action.has(Field.NODE)) {
            known.addAll(NODE_AIMS);
        }
        if (action.has(Field.SELECTOR)) {
            known.addAll(POD_AIM);
            known.add(Field.COUNT);
        }
        return known;
    }

    /** An element of {@code faults}. */
    static ScheduledFault listed(String place, JsonNode value, ScenarioOrigin origin) {
        ConfigTree fields = ConfigTree.strict(place, value);
        ScheduledFault fault = fault(fields, origin);
        if (fault.target() instanceof FaultTarget.AnyNode) {
            fields.required(Field.NODE, "is missing; node-of and active-control-node can also choose the node");
        }
        return fault;
    }

    /** An element of {@code random.faults}. It needs no node, and its {@code for} can be a range, as {@code 10s..1m}. */
    static RandomFaults.Choice drawn(String place, JsonNode value, ScenarioOrigin origin) {
        ConfigTree fields = ConfigTree.strict(place, value);
        if (fields.has(Field.AT)) {
            fields.forbidden(Field.AT, "a fault that is drawn has no fixed time");
        }
        String[] range = value.path(Field.FOR).asText().split("\\.\\.", 2);
        if (range.length == 1) {
            ScheduledFault fault = fault(fields, origin);
            return new RandomFaults.Choice(fault, fault.lasts());
        }
        ObjectNode one = value.deepCopy();
        Duration shortest = fault(ConfigTree.strict(place, one.put(Field.FOR, range[0].strip())), origin)
                .lasts();
        ScheduledFault longest = fault(ConfigTree.strict(place, one.put(Field.FOR, range[1].strip())), origin);
        if (shortest.compareTo(longest.lasts()) > 0) {
            fields.forbidden(Field.FOR, "must begin with the shorter time");
        }
        return new RandomFaults.Choice(longest, shortest);
    }

    private static ScheduledFault fault(ConfigTree fields, ScenarioOrigin origin) {
        String name = fields.requiredText(Field.ACTION);
        FaultAction action = FaultAction.parse(name)
                .orElseThrow(() -> new IllegalArgumentException(fields.at(Field.ACTION) + ": " + name
                        + " is unknown; known are " + String.join(", ", FaultAction.names())));
        fields.allow(known(action));
        return new ScheduledFault(
                fields.at(""),
                action,
                fields.duration(Field.AT, Duration.ZERO),
                action.has(Field.FOR) ? fields.duration(Field.FOR, USUAL_LENGTH) : Duration.ZERO,
                target(action, fields, origin),
                new ScheduledFault.Details(
                        fields.texts(Field.FROM),
                        selector(fields, Field.FROM_PODS),
                        fields.text(Field.CONTAINER),
                        fields.duration(Field.DELAY, USUAL_DELAY)));
    }

    private static FaultTarget target(FaultAction action, ConfigTree fields, ScenarioOrigin origin) {
        if (action.has(Field.SELECTOR)) {
            return pods(fields, origin);
        }
        if (action.has(Field.WORKLOAD)) {
            return new FaultTarget.Workload(workload(fields, Field.WORKLOAD));
        }
        if (!action.has(Field.NODE)) {
            return new FaultTarget.Cluster();
        }
        if (NODE_AIMS.stream().filter(fields::has).count() > 1) {
            fields.forbidden("", "can have only one of node, node-of and active-control-node");
        }
        if (fields.has(Field.NODE)) {
            return new FaultTarget.Node(fields.requiredText(Field.NODE), "");
        }
        if (fields.has(Field.NODE_OF)) {
            return new FaultTarget.NodeOf(pods(fields.child(Field.NODE_OF, POD_AIM), origin));
        }
        return fields.flag(Field.ACTIVE_CONTROL_NODE) ? new FaultTarget.ActiveControlNode() : new FaultTarget.AnyNode();
    }

    private static FaultTarget.Pods pods(ConfigTree fields, ScenarioOrigin origin) {
        return new FaultTarget.Pods(
                namespace(fields),
                selector(fields, Field.SELECTOR),
                fields.number(Field.COUNT, 1, 1),
                origin.command(fields));
    }

    private static String namespace(ConfigTree fields) {
        String namespace = fields.requiredText(Field.NAMESPACE);
        if (!namespace.matches("[a-z0-9-]+")) {
            fields.invalid(Field.NAMESPACE, namespace, "must be the name of a namespace");
        }
        return namespace;
    }

    private static String selector(ConfigTree fields, String field) {
        String selector = fields.text(field);
        try {
            LabelSelector.parse(selector);
        } catch (IllegalArgumentException | ApiException e) {
            fields.forbidden(field, Failures.text(e));
        }
        return selector;
    }

    /** A field as {@code deployment/web}, beside a {@code namespace}. */
    static WorkloadName workload(ConfigTree fields, String field) {
        String text = fields.requiredText(field);
        String namespace = namespace(fields);
        try {
            return WorkloadName.parse(namespace, text);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(fields.at(field) + ": " + Failures.text(e), e);
        }
    }

    /** The fault as an element of {@code faults}. */
    static ObjectNode write(ScheduledFault fault) {
        ObjectNode fields = Json.object().put(Field.ACTION, fault.action().text());
        fields.put(Field.AT, GoDuration.text(fault.at()));
        if (fault.action().has(Field.FOR)) {
            fields.put(Field.FOR, GoDuration.text(fault.lasts()));
        }
        switch (fault.target()) {
            case FaultTarget.Cluster _, FaultTarget.AnyNode _ -> {}
            case FaultTarget.Node node -> fields.put(Field.NODE, node.name());
            case FaultTarget.NodeOf node -> write(node.pod(), fields.putObject(Field.NODE_OF));
            case FaultTarget.ActiveControlNode _ -> fields.put(Field.ACTIVE_CONTROL_NODE, true);
            case FaultTarget.Pods pods -> write(pods, fields);
            case FaultTarget.Workload(WorkloadName name) ->
                fields.put(Field.NAMESPACE, name.namespace()).put(Field.WORKLOAD, name.argument());
        }
        ScheduledFault.Details details = fault.details();
        put(fields, Field.FROM, details.from());
        put(fields, Field.FROM_PODS, details.fromPods());
        put(fields, Field.CONTAINER, details.container());
        put(fields, Field.DELAY, fault.action().has(Field.DELAY) ? GoDuration.text(details.delay()) : "");
        return fields;
    }

    private static void write(FaultTarget.Pods pods, ObjectNode fields) {
        put(fields, Field.NAMESPACE, pods.namespace());
        put(fields, Field.SELECTOR, pods.selector());
        put(fields, ScenarioOrigin.COMMAND, pods.command());
        if (pods.count() != 1) {
            fields.put(Field.COUNT, pods.count());
        }
    }

    private static void put(ObjectNode fields, String field, String text) {
        if (!text.isEmpty()) {
            fields.put(field, text);
        }
    }

    private static void put(ObjectNode fields, String field, List<String> texts) {
        if (!texts.isEmpty()) {
            texts.forEach(fields.putArray(field)::add);
        }
    }
}
