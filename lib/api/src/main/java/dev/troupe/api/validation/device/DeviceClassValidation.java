package dev.troupe.api.validation.device;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.validation.common.Errors;
import dev.troupe.api.validation.common.Fields;
import dev.troupe.api.validation.common.KindValidation;
import dev.troupe.api.validation.common.NameRule;
import dev.troupe.api.validation.common.Path;
import dev.troupe.api.validation.common.ResourceQuantities;

/** Validates DeviceClasses: the selectors of their devices, and the configuration for drivers. */
public final class DeviceClassValidation implements KindValidation {
    private static final Path EXTENDED = Path.SPEC.child("extendedResourceName");

    @Override
    public NameRule names() {
        return NameRule.DNS_SUBDOMAIN;
    }

    @Override
    public void content(ObjectNode deviceClass, Errors errors) {
        JsonNode spec = Fields.object(deviceClass, "spec");
        DeviceRules.selectors(spec, Path.SPEC, errors);
        DeviceRules.list(
                Fields.list(spec, "config"),
                DeviceRules.LIST_MAX,
                Path.SPEC.child("config"),
                errors,
                (config, at) -> DeviceRules.configuration(config, at, errors));
        String extended = Fields.text(spec, "extendedResourceName");
        if (Fields.has(spec, "extendedResourceName") && !ResourceQuantities.isExtended(extended)) {
            errors.invalid(EXTENDED, extended, "must be a valid extended resource name");
        }
    }
}
