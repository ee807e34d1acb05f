package dev.troupe.customresource.cel;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.common.base.Suppliers;
import dev.troupe.api.validation.common.Path;
import dev.troupe.customresource.schema.Structural;
import dev.troupe.customresource.value.CorrelatedObject;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The rules ({@code x-kubernetes-validations}) of a schema and of those inside it. */
public final class RuleTree {
    private final Structural schema;
    private final @Nullable RuleType type;
    private final Supplier<List<CompiledRule>> rules;
    private final Map<String, RuleTree> properties = new LinkedHashMap<>();
    private final @Nullable RuleTree items;
    private final @Nullable RuleTree additional;

    private RuleTree(Structural schema, @Nullable RuleType type) {
        this.schema = schema;
        this.type = type;
        // It takes milliseconds to compile a rule, and many objects need few of them.
        this.rules = Suppliers.memoize(() -> compile(schema, type));
        schema.properties().forEach((name, property) -> {
            if (property.hasRules()) {
                properties.put(name, new RuleTree(property, fieldType(name, property, type)));
            }
        });
        items = part(schema.items(), type);
        additional = part(schema.additional(), type);
    }

    /** @param resource whether the schema is that of a whole object */
    public static RuleTree of(Structural schema, boolean resource) {
        return new RuleTree(schema, RuleType.of(schema, resource, "selfType"));
    }

    private static @Nullable RuleTree part(@Nullable Structural schema, @Nullable RuleType parent) {
        return schema == null || !schema.hasRules()
                ? null
                : new RuleTree(schema, parent == null ? null : parent.element());
    }

    /** The type of a property; also if rules of the whole object cannot name it. */
    static @Nullable RuleType fieldType(String name, Structural property, @Nullable RuleType parent) {
        List<String> names = FieldNames.inRules(name);
        return parent == null || names.isEmpty()
                ? RuleType.of(property, property.isEmbedded(), "selfType")
                : parent.field(names.getFirst());
    }

    /** The rules of a property, null if there are none. */
    public @Nullable RuleTree property(String name) {
        return properties.get(name);
    }

    /** The rules of a list's elements, null if there are none. */
    public @Nullable RuleTree items() {
        return items;
    }

    private static List<CompiledRule> compile(Structural schema, @Nullable RuleType type) {
        JsonNode definitions = schema.source().path("x-kubernetes-validations");
        if (definitions.isEmpty() || type == null) {
            return List.of();
        }
        RuleCompiler compiler = new RuleCompiler(type);
        return definitions
                .valueStream()
                .map(definition -> CompiledRule.of(new RuleDefinition(definition), compiler, schema))
                .toList();
    }

    /**
     * Runs all rules for a value and what it contains.
     *
     * @param old the value before, null if there is none
     */
    public void check(JsonNode value, @Nullable JsonNode old, Path place, CorrelatedObject change, RuleRun run) {
        if (value.isNull() || run.isStopped()) {
            return;
        }
        if (type != null && !rules.get().isEmpty()) {
            run.check(rules.get(), new Subject(value, old == null || old.isNull() ? null : old, type, place, change));
        }
        if (value instanceof ObjectNode object) {
            fields(object, old, place, change, run);
        } else if (items != null && value.isArray()) {
            ListIndex before = old == null || !old.isArray() ? ListIndex.NONE : schema.index(old);
            for (int i = 0; i < value.size(); i++) {
                JsonNode previous = before.find(value.get(i));
                items.check(
                        value.get(i),
                        previous,
                        place.index(i),
                        change.part(schema.items(), previous, value.get(i)),
                        run);
            }
        }
    }

    private void fields(ObjectNode object, @Nullable JsonNode old, Path place, CorrelatedObject change, RuleRun run) {
        if (additional == null && properties.isEmpty()) {
            return;
        }
        for (Map.Entry<String, JsonNode> field : object.properties()) {
            String name = field.getKey();
            RuleTree property = properties.get(name);
            RuleTree tree = property == null && !schema.properties().containsKey(name) ? additional : property;
            if (tree != null) {
                JsonNode before = old == null ? null : old.get(name);
                Path at = property == null ? place.key(name) : place.child(name);
                // Kubernetes converts apiVersion and kind of both objects to the same values.
                boolean hidden = place == Path.ROOT && (name.equals("apiVersion") || name.equals("kind"));
                CorrelatedObject part =
                        hidden ? CorrelatedObject.CREATED : change.part(tree.schema, before, field.getValue());
                tree.check(field.getValue(), before, at, part, run);
            }
        }
    }

    /** A value for which rules run. */
    record Subject(JsonNode value, @Nullable JsonNode old, RuleType type, Path place, CorrelatedObject change) {}
}
