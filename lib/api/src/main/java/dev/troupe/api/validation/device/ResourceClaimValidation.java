package dev.troupe.api.validation.device;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.validation.common.Errors;
import dev.troupe.api.validation.common.Fields;
import dev.troupe.api.validation.common.KindValidation;
import dev.troupe.api.validation.common.NameRule;
import dev.troupe.api.validation.common.Path;
import dev.troupe.api.validation.storage.StorageRules;

/** Validates ResourceClaims: an immutable spec with the requested devices, and the allocated ones in the status. */
public final class ResourceClaimValidation implements KindValidation {

    @Override
    public NameRule names() {
        return NameRule.DNS_SUBDOMAIN;
    }

    @Override
    public void create(ObjectNode claim, Errors errors) {
        DeviceClaimRules.check(Fields.object(claim, "spec"), Path.SPEC, errors);
    }

    @Override
    public void update(ObjectNode old, ObjectNode next, Errors errors) {
        StorageRules.fixed(old, next, "spec", Path.SPEC, errors);
    }

    @Override
    public void status(ObjectNode old, ObjectNode next, Errors errors) {
        JsonNode metadata = Fields.object(next, "metadata");
        new ClaimStatusRules(Fields.object(next, "spec"), errors)
                .check(
                        Fields.object(old, "status"),
                        Fields.object(next, "status"),
                        Fields.has(metadata, "deletionTimestamp"));
    }
}
