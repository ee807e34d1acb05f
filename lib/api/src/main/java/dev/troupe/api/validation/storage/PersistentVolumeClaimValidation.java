package dev.troupe.api.validation.storage;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.ClaimDataSources;
import dev.troupe.api.OldAnnotations;
import dev.troupe.api.quantity.Quantity;
import dev.troupe.api.validation.common.Errors;
import dev.troupe.api.validation.common.Fields;
import dev.troupe.api.validation.common.KindValidation;
import dev.troupe.api.validation.common.NameRule;
import dev.troupe.api.validation.common.Path;
import dev.troupe.api.validation.common.ResourceQuantities;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Validates PersistentVolumeClaims. The spec cannot change, except that the claim gets its volume and its default class,
 * and that a bound claim may request more space and another VolumeAttributesClass.
 */
public final class PersistentVolumeClaimValidation implements KindValidation {
    private static final String CLASS = "storageClassName";
    private static final String ATTRIBUTES_CLASS = "volumeAttributesClassName";
    private static final Path STORAGE =
            Path.SPEC.child("resources").child("requests").child("storage");

    @Override
    public NameRule names() {
        return NameRule.DNS_SUBDOMAIN;
    }

    @Override
    public void content(ObjectNode claim, Errors errors) {
        ClaimSpecRules.check(Fields.object(claim, "spec"), Path.SPEC, errors);
    }

    @Override
    public void update(ObjectNode old, ObjectNode next, Errors errors) {
        ObjectNode before = spec(old);
        ObjectNode after = spec(next);
        ClaimDataSources.mirror(before); // it may be from a version that did not
        boolean bound = Fields.text(Fields.object(old, "status"), "phase").equals("Bound");
        if (bound) {
            Quantity was = storage(before);
            Quantity is = storage(after);
            Quantity given = ResourceQuantities.parse(old.at("/status/capacity/storage"));
            if (was != null && is != null && is.compareTo(was) < 0 && (given == null || is.compareTo(given) <= 0)) {
                errors.forbidden(STORAGE, "field can not be less than status.capacity");
            }
        }
        attributesClass(old, before, after, errors);
        for (ObjectNode spec : new ObjectNode[] {before, after}) {
            if (bound) {
                spec.remove(ATTRIBUTES_CLASS);
                spec.withObject("/resources/requests").remove("storage");
            }
        }
        take(before, after, "volumeName");
        storageClass(old, next, errors);
        String annotated = OldAnnotations.find(old, OldAnnotations.STORAGE_CLASS);
        if (annotated == null || annotated.equals(Fields.text(after, CLASS))) {
            take(before, after, CLASS);
        }
        if (!before.equals(after)) {
            errors.forbidden(
                    Path.SPEC,
                    "spec is immutable after creation except resources.requests and volumeAttributesClassName for bound"
                            + " claims");
        }
    }

    /** No driver can take back attributes that it has applied, so the claim can only get another class. */
    private static void attributesClass(ObjectNode old, JsonNode before, JsonNode after, Errors errors) {
        if (Fields.has(Fields.object(old, "status"), "currentVolumeAttributesClassName")
                && !before.path(ATTRIBUTES_CLASS).equals(after.path(ATTRIBUTES_CLASS))
                && Fields.text(after, ATTRIBUTES_CLASS).isEmpty()) {
            errors.forbidden(
                    Path.SPEC.child(ATTRIBUTES_CLASS),
                    "update to " + (Fields.has(after, ATTRIBUTES_CLASS) ? "empty string" : "nil")
                            + " is forbidden when status.currentVolumeAttributesClassName is not nil");
        }
    }

    /** The class in the annotation cannot change, but it may move to the field. */
    private static void storageClass(ObjectNode old, ObjectNode next, Errors errors) {
        String name = OldAnnotations.STORAGE_CLASS;
        String was = OldAnnotations.find(old, name);
        String is = OldAnnotations.find(next, name);
        boolean moved = is == null
                && !old.path("spec").has(CLASS)
                && Fields.text(Fields.object(next, "spec"), CLASS).equals(was);
        String value = Objects.requireNonNullElse(is, "");
        if (!moved && !value.equals(Objects.requireNonNullElse(was, ""))) {
            errors.invalid(Path.METADATA.child("annotations").child(name), value, "field is immutable");
        }
    }

    /** A field without a value may get one. */
    private static void take(ObjectNode before, ObjectNode after, String field) {
        if (Fields.text(before, field).isEmpty() && !(before.has(field) && field.equals(CLASS))) {
            before.remove(field);
            after.remove(field);
        }
    }

    private static ObjectNode spec(ObjectNode claim) {
        return claim.get("spec") instanceof ObjectNode spec ? spec.deepCopy() : claim.objectNode();
    }

    private static @Nullable Quantity storage(JsonNode spec) {
        return ResourceQuantities.parse(spec.at("/resources/requests/storage"));
    }
}
