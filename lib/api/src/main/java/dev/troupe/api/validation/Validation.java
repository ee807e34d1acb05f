package dev.troupe.api.validation;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.FieldError;
import dev.troupe.api.KindDefinition;
import dev.troupe.api.KindParts;
import dev.troupe.api.validation.common.Errors;
import dev.troupe.api.validation.common.Fields;
import dev.troupe.api.validation.common.KindValidation;
import dev.troupe.api.validation.common.MetadataRules;
import dev.troupe.api.validation.common.Path;
import dev.troupe.api.validation.pod.PodResizeRules;
import dev.troupe.api.validation.pod.PodSpecRules;
import dev.troupe.api.validation.pod.PodUpdateRules;
import dev.troupe.api.validation.pod.PodValidation;
import dev.troupe.api.validation.pod.ProfileAnnotations;
import java.util.List;

/**
 * Validates objects as kube-apiserver does before it stores them, with its messages and paths. Objects must have been
 * decoded and have defaults; no value in them causes an exception.
 *
 * <p>The description of a kind names its rules. Without them, only the metadata is checked.
 */
public final class Validation {
    private static final KindParts<KindValidation> PARTS = new KindParts<>(KindValidation.class);

    private Validation() {}

    /** The errors in a new object with defaults; empty if it is valid. */
    public static List<FieldError> create(KindDefinition kind, ObjectNode object) {
        KindValidation rules = of(kind);
        Errors errors = new Errors();
        MetadataRules.check(kind, rules.names(), object, errors);
        rules.content(object, errors);
        rules.create(object, errors);
        errors.addAll(ProfileAnnotations.check(kind, object));

        return errors.toList();
    }

    /**
     * The errors in the replacement of {@code old} by {@code next}; empty if it is valid. {@code next} may omit system
     * metadata (uid, creationTimestamp, …), but not change it.
     */
    public static List<FieldError> update(KindDefinition kind, ObjectNode old, ObjectNode next) {
        KindValidation rules = of(kind);
        Errors errors = new Errors(old);
        MetadataRules.update(old, next, errors);
        MetadataRules.check(kind, rules.names(), next, errors);
        rules.content(next, errors);
        rules.update(old, next, errors);
        errors.addAll(ProfileAnnotations.added(kind, old, next));

        return errors.toList();
    }

    /**
     * The errors in a write of a subresource that changes the object itself; empty if it is valid. Some changes are
     * possible only through a subresource: binding sets a Pod's node, {@code ephemeralcontainers} adds such containers,
     * and {@code resize} changes the containers' resources.
     *
     * @param subresource {@code status}, {@code binding}, …; empty for the object itself
     */
    public static List<FieldError> update(KindDefinition kind, String subresource, ObjectNode old, ObjectNode next) {
        return switch (subresource) {
            case "status" -> status(kind, old, next);
            case "ephemeralcontainers" -> ephemeralContainers(old, next);
            case "resize" -> resize(old, next);
            case "binding" -> binding(kind, old, next);
            default -> update(kind, old, next);
        };
    }

    /** A binding changes only the node and annotations. */
    private static List<FieldError> binding(KindDefinition kind, ObjectNode old, ObjectNode next) {
        Errors errors = new Errors(old);
        MetadataRules.update(old, next, errors);
        MetadataRules.changeable(kind, Fields.object(next, "metadata"), errors);
        PodValidation.annotations(Fields.object(next, "metadata"), Path.METADATA.child("annotations"), errors);
        PodSpecRules.names(Fields.object(next, "spec"), Path.SPEC, errors);
        return errors.toList();
    }

    /** The errors in a write of the status subresource; empty if it is valid. Does not check the spec. */
    public static List<FieldError> status(KindDefinition kind, ObjectNode old, ObjectNode next) {
        Errors errors = new Errors(old);
        MetadataRules.update(old, next, errors);
        MetadataRules.changeable(kind, Fields.object(next, "metadata"), errors);
        of(kind).status(old, next, errors);
        return errors.toList();
    }

    /** The errors in a write of a Pod's {@code ephemeralcontainers} subresource; empty if it is valid. */
    public static List<FieldError> ephemeralContainers(ObjectNode oldPod, ObjectNode nextPod) {
        Errors errors = new Errors(oldPod);
        MetadataRules.update(oldPod, nextPod, errors);
        new PodValidation().content(nextPod, errors);
        PodUpdateRules.ephemeralContainers(oldPod, nextPod, errors);
        return errors.toList();
    }

    private static List<FieldError> resize(ObjectNode oldPod, ObjectNode nextPod) {
        Errors errors = new Errors();
        MetadataRules.update(oldPod, nextPod, errors);
        new PodValidation().content(nextPod, errors);
        PodResizeRules.check(oldPod, nextPod, errors);
        return errors.toList();
    }

    private static KindValidation of(KindDefinition kind) {
        String name = kind.code().validation();
        if (name != null) {
            return PARTS.get(name);
        }
        return kind.isCustom() ? KindValidation.SUBDOMAIN_NAMES : KindValidation.PATH_SEGMENT_NAMES;
    }
}
