package dev.troupe.api.validation.storage;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.validation.common.Errors;
import dev.troupe.api.validation.common.Fields;
import dev.troupe.api.validation.common.KindValidation;
import dev.troupe.api.validation.common.NameRule;
import dev.troupe.api.validation.common.Path;

/** Validates VolumeAttributesClasses: a driver and at least one parameter for it, both immutable. */
public final class VolumeAttributesClassValidation implements KindValidation {
    private static final Path PARAMETERS = Path.root("parameters");

    @Override
    public NameRule names() {
        return NameRule.DNS_SUBDOMAIN;
    }

    @Override
    public void content(ObjectNode attributes, Errors errors) {
        StorageRules.provisioner(Fields.text(attributes, "driverName"), Path.root("driverName"), errors);
        StorageRules.parameters(attributes, PARAMETERS, errors);
        if (Fields.entries(attributes, "parameters").isEmpty()) {
            errors.required(PARAMETERS, "must contain at least one key/value pair");
        }
    }

    @Override
    public void update(ObjectNode old, ObjectNode next, Errors errors) {
        for (String field : new String[] {"driverName", "parameters"}) {
            if (!old.path(field).equals(next.path(field))) {
                errors.forbidden(Path.root(field), "updates to " + field + " are forbidden.");
            }
        }
    }
}
