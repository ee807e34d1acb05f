package dev.troupe.placement.device;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.Json;
import dev.troupe.api.quantity.Quantity;
import dev.troupe.api.select.Taint;
import dev.troupe.api.select.TaintRule;
import dev.troupe.api.select.Toleration;
import dev.troupe.expression.cost.CostBudget;
import dev.troupe.expression.device.DeviceInput;
import dev.troupe.expression.device.DeviceSelector;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** A device of a ResourceSlice. It remembers what selectors said about it, until its slice changes. For one thread. */
final class OfferedDevice {
    private static final int MAX_VERDICTS = 32;

    private final DeviceId id;
    private final JsonNode tree;
    private final NodeScope scope;
    private final boolean shareable;
    private final List<Taint> taints;
    private final Map<String, Capacity> capacities = new TreeMap<>();
    private final Map<Counter, Quantity> counters = new HashMap<>();
    private final Map<String, Boolean> verdicts = new HashMap<>();

    OfferedDevice(PoolId pool, JsonNode tree, NodeScope scope) {
        this.id = new DeviceId(pool, Json.text(tree, "name"));
        this.tree = tree;
        this.scope = scope;
        this.shareable = tree.path("allowMultipleAllocations").asBoolean();
        this.taints = Taint.of(tree.path("taints"));
        for (Map.Entry<String, JsonNode> capacity : tree.path("capacity").properties()) {
            capacities.put(capacity.getKey(), new Capacity(capacity.getValue()));
        }
        for (JsonNode consumption : tree.path("consumesCounters")) {
            Counter.read(Json.text(consumption, "counterSet"), consumption.path("counters"), counters);
        }
    }

    DeviceId id() {
        return id;
    }

    JsonNode tree() {
        return tree;
    }

    NodeScope scope() {
        return scope;
    }

    /** Whether several claims may have it, each with a part of its capacities. */
    boolean isShareable() {
        return shareable;
    }

    Map<String, Capacity> capacities() {
        return capacities;
    }

    /** What it takes from its pool's counters while it is in use. */
    Map<Counter, Quantity> counters() {
        return counters;
    }

    /** Whether a request tolerates the taints from the device's slice, and those of the rules that select it. */
    boolean isToleratedBy(List<Toleration> tolerations, Collection<TaintRule> rules) {
        for (Taint taint : taints) {
            if (excludes(taint, tolerations)) {
                return false;
            }
        }
        for (TaintRule rule : rules) {
            if (rule.selects(id.pool().driver(), id.pool().name(), id.name()) && excludes(rule.taint(), tolerations)) {
                return false;
            }
        }
        return true;
    }

    private static boolean excludes(Taint taint, List<Toleration> tolerations) {
        return taint.forbids() && tolerations.stream().noneMatch(toleration -> toleration.tolerates(taint));
    }

    /** @param name with its domain; a device may omit that of its driver */
    JsonNode attribute(String name) {
        JsonNode attributes = tree.path("attributes");
        String own = id.pool().driver() + '/';
        return attributes.path(attributes.has(name) || !name.startsWith(own) ? name : name.substring(own.length()));
    }

    /** What a selector said before; null if it has not been asked. */
    @Nullable
    Boolean verdict(String expression) {
        return verdicts.get(expression);
    }

    /** @throws ExpressionException if the selector fails */
    boolean evaluate(String expression, DeviceSelector selector, CostBudget budget) {
        boolean matches = selector.matches(new DeviceInput(id.pool().driver(), tree), budget);
        if (verdicts.size() >= MAX_VERDICTS) {
            verdicts.remove(verdicts.keySet().iterator().next());
        }
        verdicts.put(expression, matches);
        return matches;
    }
}
