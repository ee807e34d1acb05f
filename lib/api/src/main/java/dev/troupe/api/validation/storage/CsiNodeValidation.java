package dev.troupe.api.validation.storage;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.validation.common.Errors;
import dev.troupe.api.validation.common.Fields;
import dev.troupe.api.validation.common.KindValidation;
import dev.troupe.api.validation.common.NameRule;
import dev.troupe.api.validation.common.Names;
import dev.troupe.api.validation.common.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** Validates CSINodes: the drivers of a node. Only the volume limit of an existing driver may change. */
public final class CsiNodeValidation implements KindValidation {
    private static final Path DRIVERS = Path.SPEC.child("drivers");
    private static final int NODE_ID_MAX = 256;

    @Override
    public NameRule names() {
        return NameRule.DNS_SUBDOMAIN;
    }

    @Override
    public void content(ObjectNode node, Errors errors) {
        Set<String> names = new HashSet<>();
        int i = 0;
        for (JsonNode driver : Fields.list(Fields.object(node, "spec"), "drivers")) {
            Path at = DRIVERS.index(i++);
            driver(driver, at, errors);
            String name = Fields.text(driver, "name");
            if (!names.add(name)) {
                errors.duplicate(at.child("name"), name);
            }
            topologyKeys(Fields.list(driver, "topologyKeys"), at, errors);
        }
    }

    private static void driver(JsonNode driver, Path path, Errors errors) {
        StorageRules.driver(Fields.text(driver, "name"), path.child("name"), errors);
        String id = Fields.text(driver, "nodeID");
        if (id.isEmpty()) {
            errors.required(path.child("nodeID"));
        } else if (id.length() > NODE_ID_MAX) {
            errors.invalid(path.child("nodeID"), id, "must be " + NODE_ID_MAX + " characters or less");
        }
        errors.nonNegative(path.child("allocatable"), Fields.object(driver, "allocatable"), "count");
    }

    private static void topologyKeys(JsonNode keys, Path path, Errors errors) {
        Set<String> seen = new HashSet<>();
        for (JsonNode element : keys) {
            String key = Fields.text(element);
            if (key.isEmpty()) {
                errors.required(path);
            }
            if (!seen.add(key)) {
                errors.duplicate(path, key);
            }
            errors.invalid(path, key, Names.qualified(key));
        }
    }

    @Override
    public void update(ObjectNode old, ObjectNode next, Errors errors) {
        Map<String, JsonNode> before = new HashMap<>();
        for (JsonNode driver : Fields.list(Fields.object(old, "spec"), "drivers")) {
            before.put(Fields.text(driver, "name"), withoutLimits(driver));
        }
        for (JsonNode driver : Fields.list(Fields.object(next, "spec"), "drivers")) {
            JsonNode same = before.get(Fields.text(driver, "name"));
            if (same != null && !same.equals(withoutLimits(driver))) {
                errors.invalid(DRIVERS, withoutLimits(driver), Errors.IMMUTABLE);
            }
        }
    }

    private static JsonNode withoutLimits(JsonNode driver) {
        return driver instanceof ObjectNode object ? object.deepCopy().without("allocatable") : driver;
    }
}
