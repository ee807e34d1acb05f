package dev.troupe.api.validation.core;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.validation.common.Errors;
import dev.troupe.api.validation.common.Fields;
import dev.troupe.api.validation.common.KindValidation;
import dev.troupe.api.validation.common.MetadataRules;
import dev.troupe.api.validation.common.NameRule;
import dev.troupe.api.validation.common.Names;
import dev.troupe.api.validation.common.Path;

/** Validates Namespaces: their own finalizers, and a phase that matches their deletion. */
public final class NamespaceValidation implements KindValidation {

    @Override
    public NameRule names() {
        return NameRule.DNS_LABEL;
    }

    @Override
    public void content(ObjectNode namespace, Errors errors) {
        Path path = Path.SPEC.child("finalizers");
        for (JsonNode element : Fields.list(Fields.object(namespace, "spec"), "finalizers")) {
            String finalizer = Fields.text(element);
            errors.invalid(path, finalizer, Names.qualified(finalizer));
            MetadataRules.standardFinalizer(finalizer, path, errors);
        }
    }

    @Override
    public void status(ObjectNode old, ObjectNode next, Errors errors) {
        boolean deleting = Fields.has(Fields.object(old, "metadata"), "deletionTimestamp");
        String phase = Fields.text(Fields.object(next, "status"), "phase");
        Path path = Path.STATUS.child("Phase");
        if (!deleting && !phase.equals("Active")) {
            errors.invalid(path, phase, "may only be 'Active' if `deletionTimestamp` is empty");
        } else if (deleting && !phase.equals("Terminating")) {
            errors.invalid(path, phase, "may only be 'Terminating' if `deletionTimestamp` is not empty");
        }
    }
}
