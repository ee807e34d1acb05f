package dev.troupe.api.select;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.ApiException;
import dev.troupe.api.select.Requirement.Operator;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A condition on an object's labels: all of its requirements must match. Immutable; matching allocates nothing, because
 * it runs for each watch at each change.
 *
 * @see <a href="https://kubernetes.io/docs/concepts/overview/working-with-objects/labels/">Labels and selectors</a>
 */
public final class LabelSelector {
    private static final LabelSelector EVERYTHING = new LabelSelector(List.of(), false);
    private static final LabelSelector NOTHING = new LabelSelector(List.of(), true);

    private final Requirement[] requirements;
    private final boolean nothing;

    private LabelSelector(List<Requirement> requirements, boolean nothing) {
        this.requirements = requirements.toArray(Requirement[]::new);
        this.nothing = nothing;
    }

    /** Selects every object. */
    public static LabelSelector everything() {
        return EVERYTHING;
    }

    /** Selects no object. */
    public static LabelSelector nothing() {
        return NOTHING;
    }

    /** Selects the objects that have all of these labels. */
    public static LabelSelector ofLabels(Map<String, String> labels) {
        return of(labels.entrySet().stream()
                .map(label -> new Requirement(label.getKey(), Operator.EQUALS, List.of(label.getValue())))
                .sorted(Comparator.comparing(Requirement::key))
                .toList());
    }

    /**
     * Parses the text format of requests, {@code app=web,tier in (front,back),!canary}. The empty text selects
     * everything.
     *
     * @throws ApiException 400 with Kubernetes' message
     */
    public static LabelSelector parse(String text) {
        return of(LabelParser.parse(text));
    }

    /**
     * Parses the object format of specs, {@code matchLabels} and {@code matchExpressions}. An absent or null selector
     * selects nothing, an empty one everything.
     *
     * @throws ApiException 400 with Kubernetes' message
     */
    public static LabelSelector of(JsonNode labelSelectorField) {
        if (!labelSelectorField.isObject()) {
            return NOTHING;
        }
        List<Requirement> requirements = new ArrayList<>();
        for (Map.Entry<String, JsonNode> label :
                labelSelectorField.path("matchLabels").properties()) {
            requirements.add(Requirement.checked(
                    "",
                    label.getKey(),
                    Operator.EQUALS,
                    List.of(label.getValue().asText())));
        }
        for (JsonNode expression : labelSelectorField.path("matchExpressions")) {
            requirements.add(requirement(expression));
        }
        requirements.sort(Comparator.comparing(Requirement::key));
        return of(requirements);
    }

    /** Returns whether an object with these labels is selected. */
    public boolean matches(Map<String, String> labels) {
        for (Requirement requirement : requirements) {
            if (!requirement.accepts(labels.get(requirement.key()))) {
                return false;
            }
        }
        return !nothing;
    }

    /** Works like {@link #matches(Map)}, for {@code metadata.labels} of a tree, which may be absent. */
    public boolean matches(JsonNode labels) {
        for (Requirement requirement : requirements) {
            JsonNode value = labels.get(requirement.key());
            if (!requirement.accepts(value == null || value.isNull() ? null : value.asText())) {
                return false;
            }
        }
        return !nothing;
    }

    /** Returns whether every object is selected. */
    public boolean isEmpty() {
        return requirements.length == 0 && !nothing;
    }

    /** Returns the requirements, sorted by key. */
    public List<Requirement> requirements() {
        return List.of(requirements);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof LabelSelector that
                && nothing == that.nothing
                && requirements().equals(that.requirements());
    }

    @Override
    public int hashCode() {
        return requirements().hashCode();
    }

    /** Returns the text format, which {@link #parse} accepts. */
    @Override
    public String toString() {
        return requirements().stream().map(Requirement::toString).collect(Collectors.joining(","));
    }

    private static LabelSelector of(List<Requirement> requirements) {
        return requirements.isEmpty() ? EVERYTHING : new LabelSelector(requirements, false);
    }

    private static Requirement requirement(JsonNode expression) {
        List<String> values = new ArrayList<>();
        expression.path("values").forEach(value -> values.add(value.asText()));
        String text = expression.path("operator").asText();
        Operator operator = switch (text) {
            case "In" -> Operator.IN;
            case "NotIn" -> Operator.NOT_IN;
            case "Exists" -> Operator.EXISTS;
            case "DoesNotExist" -> Operator.DOES_NOT_EXIST;
            default ->
                throw ApiException.badRequest(Requirement.quoted(text) + " is not a valid label selector operator");
        };
        boolean needsValues = operator == Operator.IN || operator == Operator.NOT_IN;
        if (needsValues && values.isEmpty()) {
            throw ApiException.badRequest(
                    "values: Invalid value: []: for 'in', 'notin' operators, values set can't be empty");
        }
        if (!needsValues && !values.isEmpty()) {
            throw ApiException.badRequest(
                    "values: Invalid value: " + values + ": values set must be empty for exists and does not exist");
        }
        return Requirement.checked("", expression.path("key").asText(), operator, values);
    }
}
