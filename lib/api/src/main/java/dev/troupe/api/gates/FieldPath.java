package dev.troupe.api.gates;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.stream.Collectors;

/**
 * A field, or the same field in every element of the lists and maps on its path:
 * {@code containers[].lifecycle.stopSignal}.
 */
record FieldPath(List<Step> steps) {
    private static final String EACH = "[]";

    /**
     * @param each whether the field is a list or a map, so that the path continues in all its elements
     */
    record Step(String field, boolean each) {}

    static FieldPath of(String path) {
        return new FieldPath(List.of(path.split("\\.", -1)).stream()
                .map(part -> part.endsWith(EACH)
                        ? new Step(part.substring(0, part.length() - EACH.length()), true)
                        : new Step(part, false))
                .toList());
    }

    @Override
    public String toString() {
        return steps.stream()
                .map(step -> step.field() + (step.each() ? EACH : ""))
                .collect(Collectors.joining("."));
    }

    boolean isIn(JsonNode object) {
        return isIn(object, 0);
    }

    private boolean isIn(JsonNode node, int at) {
        Step step = steps.get(at);
        JsonNode value = node.path(step.field());
        if (at == steps.size() - 1) {
            return !value.isMissingNode();
        }
        if (!step.each()) {
            return isIn(value, at + 1);
        }
        for (JsonNode element : value) {
            if (isIn(element, at + 1)) {
                return true;
            }
        }
        return false;
    }

    /** Removes all occurrences of the field. Also removes objects that become empty, except elements of a list. */
    void remove(ObjectNode object) {
        remove(object, 0);
    }

    private void remove(JsonNode node, int at) {
        Step step = steps.get(at);
        JsonNode value = node.path(step.field());
        if (!(node instanceof ObjectNode parent) || value.isMissingNode()) {
            return;
        }
        if (at == steps.size() - 1) {
            parent.remove(step.field());
        } else if (step.each()) {
            value.forEach(element -> remove(element, at + 1));
        } else if (value instanceof ObjectNode child && !child.isEmpty()) {
            remove(child, at + 1);
            if (child.isEmpty()) {
                parent.remove(step.field());
            }
        }
    }
}
