package dev.troupe.customresource;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.common.base.Suppliers;
import dev.troupe.api.FieldError;
import dev.troupe.api.Json;
import dev.troupe.api.schema.Schema;
import dev.troupe.api.validation.common.Path;
import dev.troupe.customresource.cel.RuleRun;
import dev.troupe.customresource.cel.RuleTree;
import dev.troupe.customresource.definition.ScaleRules;
import dev.troupe.customresource.schema.Structural;
import dev.troupe.customresource.value.CorrelatedObject;
import dev.troupe.customresource.value.EmbeddedObjects;
import dev.troupe.customresource.value.KeyedLists;
import dev.troupe.customresource.value.SchemaDefaults;
import dev.troupe.customresource.value.UnknownFields;
import dev.troupe.customresource.value.ValidationResult;
import dev.troupe.customresource.value.ValueRules;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** One version of a custom kind: its schema, and the rules for its objects. */
public final class CustomVersion {
    private static final String STATUS = "status";
    private static final Set<FieldError.Type> BLOCKING = EnumSet.of(
            FieldError.Type.NOT_SUPPORTED,
            FieldError.Type.REQUIRED,
            FieldError.Type.TOO_LONG,
            FieldError.Type.TOO_MANY,
            FieldError.Type.TYPE_INVALID);

    private final JsonNode definition;
    private final Structural structure;
    private final Schema schema;
    private final ValueRules rules;
    private final @Nullable ValueRules statusRules;
    private final ScaleRules scale;
    private final Supplier<RuleTree> expressions;

    CustomVersion(JsonNode definition) {
        this.definition = definition;
        this.structure = Structural.of(definition.path("schema").path("openAPIV3Schema"));
        this.schema = CustomSchema.of(structure);
        this.rules = ValueRules.of(structure);
        Structural status = structure.properties().get(STATUS);
        this.statusRules = status == null ? null : ValueRules.of(status);
        this.scale = new ScaleRules(definition);
        // Many kinds are defined long before their first object is written.
        this.expressions = Suppliers.memoize(() -> RuleTree.of(structure, true));
    }

    public String name() {
        return Json.text(definition, "name");
    }

    /** The entry of {@code spec.versions}. */
    public JsonNode definition() {
        return definition;
    }

    /** The schema of the whole object, for server-side apply. */
    public Schema schema() {
        return schema;
    }

    /**
     * Removes the fields that the schema does not have.
     *
     * @return their paths as in Kubernetes' warnings: {@code spec.foo}, {@code spec.items[0].bar}
     */
    public List<String> prune(ObjectNode object) {
        return UnknownFields.remove(object, structure);
    }

    /** Adds the schema's default values, and removes nulls that it does not allow. */
    public void addDefaults(ObjectNode object) {
        SchemaDefaults.add(object, structure);
    }

    /** Removes the nulls that the schema does not allow, unless it has a default for them. */
    public void removeNulls(ObjectNode object) {
        SchemaDefaults.removeNulls(object, structure);
    }

    /** The errors of a new object, without those of its metadata. */
    public List<FieldError> create(ObjectNode object) {
        ValidationResult findings = new ValidationResult();
        rules.check(object, null, Path.ROOT, findings);
        List<FieldError> errors = new ArrayList<>(findings.toList());
        errors.addAll(scale.check(object));
        errors.addAll(EmbeddedObjects.check(object, structure));
        errors.addAll(KeyedLists.check(object, structure));
        checkDefaults(null, object, errors);
        expressions(null, object, errors, new ArrayList<>());
        return errors;
    }

    /**
     * The errors of a changed object. What was wrong before and did not change is no error.
     *
     * @param warnings receives those of them that are violated rules
     */
    public List<FieldError> update(ObjectNode old, ObjectNode next, List<String> warnings) {
        ValidationResult findings = new ValidationResult();
        rules.check(next, old, Path.ROOT, findings);
        List<FieldError> errors = new ArrayList<>(findings.toList());
        errors.addAll(scale.check(next));
        errors.addAll(EmbeddedObjects.check(next, structure));
        errors.addAll(newDuplicates(old, next));
        checkDefaults(old, next, errors);
        expressions(old, next, errors, warnings);
        return errors;
    }

    /** As {@link #update}, for the subresource. The rest of the object may have been written in a version with another schema. */
    public List<FieldError> updateStatus(ObjectNode old, ObjectNode next, List<String> warnings) {
        ValidationResult findings = new ValidationResult();
        if (statusRules != null && next.has(STATUS)) {
            statusRules.check(next.get(STATUS), old.get(STATUS), Path.ROOT.child(STATUS), findings);
        }
        List<FieldError> errors = new ArrayList<>(findings.toList());
        errors.addAll(scale.checkStatus(next));
        errors.addAll(newDuplicates(old, next));
        checkDefaults(old, next, errors);
        expressions(old, next, errors, warnings);
        return errors;
    }

    /** A stored object may be in that state, because its definition has got new defaults. It must stay writable. */
    private void checkDefaults(@Nullable ObjectNode old, ObjectNode next, List<FieldError> errors) {
        if (!SchemaDefaults.fit(next, structure) && (old == null || SchemaDefaults.fit(old, structure))) {
            errors.addFirst(FieldError.forbidden(
                    Path.ROOT.field(),
                    "the defaults of its schema would make the object too large; shorten its lists"));
        }
    }

    private List<FieldError> newDuplicates(ObjectNode old, ObjectNode next) {
        List<FieldError> duplicates = KeyedLists.check(next, structure);
        return duplicates.isEmpty() || KeyedLists.check(old, structure).isEmpty() ? duplicates : List.of();
    }

    /** Runs the rules, unless the object has errors because of which they could fail. */
    private void expressions(
            @Nullable ObjectNode old, ObjectNode next, List<FieldError> errors, List<String> warnings) {
        if (!structure.hasRules()) {
            return;
        }
        if (errors.stream().anyMatch(error -> BLOCKING.contains(error.type()))) {
            errors.add(FieldError.invalid(
                    Path.ROOT.field(),
                    "null",
                    "some validation rules were not checked because the object was invalid; correct the existing errors"
                            + " to complete validation"));
            return;
        }
        RuleRun run = new RuleRun();
        CorrelatedObject change = old == null ? CorrelatedObject.CREATED : CorrelatedObject.of(structure, old, next);
        expressions.get().check(next, old, Path.ROOT, change, run);
        errors.addAll(run.errors());
        warnings.addAll(run.warnings());
    }
}
