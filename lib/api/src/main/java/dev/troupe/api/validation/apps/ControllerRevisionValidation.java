package dev.troupe.api.validation.apps;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.validation.common.Errors;
import dev.troupe.api.validation.common.Fields;
import dev.troupe.api.validation.common.KindValidation;
import dev.troupe.api.validation.common.NameRule;
import dev.troupe.api.validation.common.Path;
import dev.troupe.api.validation.storage.StorageRules;

/** Validates ControllerRevisions: a stored state for rollbacks. The state is immutable, its revision may increase. */
public final class ControllerRevisionValidation implements KindValidation {
    private static final Path DATA = Path.root("data");

    @Override
    public NameRule names() {
        return NameRule.DNS_SUBDOMAIN;
    }

    @Override
    public void content(ObjectNode revision, Errors errors) {
        long number = Fields.number(revision, "revision");
        if (number < 0) {
            errors.invalid(Path.root("revision"), number, Errors.NEGATIVE);
        }
    }

    @Override
    public void create(ObjectNode revision, Errors errors) {
        JsonNode data = revision.path("data");
        if (data.isMissingNode() || data.isNull()) {
            errors.required(DATA, "data is mandatory");
        } else if (!data.isObject()) {
            errors.required(DATA, "data must be a valid JSON object");
        }
    }

    @Override
    public void update(ObjectNode old, ObjectNode next, Errors errors) {
        StorageRules.fixed(old, next, "data", DATA, errors);
    }
}
