package dev.troupe.api.validation.device;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.validation.common.ConditionRules;
import dev.troupe.api.validation.common.Errors;
import dev.troupe.api.validation.common.Fields;
import dev.troupe.api.validation.common.KindValidation;
import dev.troupe.api.validation.common.NameRule;
import dev.troupe.api.validation.common.Names;
import dev.troupe.api.validation.common.Path;
import dev.troupe.api.validation.storage.StorageRules;

/** Validates DeviceTaintRules: the names in their selector, and their taint. */
public final class TaintRuleValidation implements KindValidation {
    private static final Path SELECTOR = Path.SPEC.child("deviceSelector");
    private static final Path CONDITIONS = Path.STATUS.child("conditions");
    private static final int CONDITIONS_MAX = 8;

    @Override
    public NameRule names() {
        return NameRule.DNS_SUBDOMAIN;
    }

    @Override
    public void content(ObjectNode rule, Errors errors) {
        JsonNode spec = Fields.object(rule, "spec");
        JsonNode selector = Fields.object(spec, "deviceSelector");
        if (Fields.has(selector, "driver")) {
            StorageRules.driver(Fields.text(selector, "driver"), SELECTOR.child("driver"), errors);
        }
        if (Fields.has(selector, "pool")) {
            DeviceRules.pool(Fields.text(selector, "pool"), SELECTOR.child("pool"), errors);
        }
        if (Fields.has(selector, "device")) {
            String device = Fields.text(selector, "device");
            errors.invalid(SELECTOR.child("device"), device, Names.dnsLabel(device));
        }
        DeviceRules.taint(Fields.object(spec, "taint"), Path.SPEC.child("taint"), errors);
    }

    @Override
    public void status(ObjectNode old, ObjectNode next, Errors errors) {
        JsonNode conditions = Fields.list(Fields.object(next, "status"), "conditions");
        ConditionRules.check(conditions, CONDITIONS, errors);
        if (conditions.size() > CONDITIONS_MAX) {
            errors.tooMany(CONDITIONS, conditions.size(), CONDITIONS_MAX);
        }
    }
}
