package dev.troupe.api.validation.server;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Conditions;
import dev.troupe.api.validation.common.ConditionRules;
import dev.troupe.api.validation.common.Errors;
import dev.troupe.api.validation.common.Fields;
import dev.troupe.api.validation.common.KindValidation;
import dev.troupe.api.validation.common.NameRule;
import dev.troupe.api.validation.common.Names;
import dev.troupe.api.validation.common.Path;

/** Validates StorageVersionMigrations. Their spec is immutable, and their result is final. */
public final class StorageMigrationValidation implements KindValidation {
    private static final Path RESOURCE = Path.SPEC.child("resource");
    private static final Path CONDITIONS = Path.STATUS.child("conditions");
    private static final Path REVISION = Path.STATUS.child("resourceVersion");

    @Override
    public NameRule names() {
        return NameRule.DNS_SUBDOMAIN;
    }

    @Override
    public void content(ObjectNode migration, Errors errors) {
        JsonNode target = Fields.object(Fields.object(migration, "spec"), "resource");
        String plural = Fields.text(target, "resource");
        if (plural.isEmpty()) {
            errors.required(RESOURCE.child("resource"), "resource is required to be set");
        } else {
            errors.invalid(RESOURCE.child("resource"), plural, Names.dns1035Label(plural));
        }
        String group = Fields.text(target, "group");
        if (!group.isEmpty()) {
            errors.invalid(RESOURCE.child("group"), group, Names.dnsSubdomain(group));
        }
    }

    @Override
    public void update(ObjectNode old, ObjectNode next, Errors errors) {
        JsonNode before = old.path("spec").path("resource");
        JsonNode after = next.path("spec").path("resource");
        if (!Fields.text(before, "group").equals(Fields.text(after, "group"))
                || !Fields.text(before, "resource").equals(Fields.text(after, "resource"))) {
            errors.invalid(Path.SPEC, next.path("spec"), Errors.IMMUTABLE);
        }
    }

    @Override
    public void status(ObjectNode old, ObjectNode next, Errors errors) {
        JsonNode status = Fields.object(next, "status");
        String revision = Fields.text(status, "resourceVersion");
        if (!revision.isEmpty() && !revision.matches("[1-9][0-9]*")) {
            errors.invalid(REVISION, revision, "resource version is not well formed: " + revision);
        }
        JsonNode conditions = Fields.list(status, "conditions");
        ConditionRules.check(conditions, CONDITIONS, errors);
        String former = Fields.text(Fields.object(old, "status"), "resourceVersion");
        if (!former.isEmpty() && !former.equals(revision)) {
            errors.invalid(REVISION, revision, Errors.IMMUTABLE);
        }
        boolean succeeded = Conditions.isTrue(next, "Succeeded");
        boolean failed = Conditions.isTrue(next, "Failed");
        if (succeeded && failed) {
            errors.invalid(
                    CONDITIONS, conditions, "Both success and failed conditions cannot be true at the same time");
        }
        if (Conditions.isTrue(old, "Succeeded") && !succeeded) {
            errors.invalid(CONDITIONS, conditions, "Success condition cannot be set to false once it is true");
        }
        if (Conditions.isTrue(old, "Failed") && !failed) {
            errors.invalid(CONDITIONS, conditions, "Failed condition cannot be set to false once it is true");
        }
    }
}
