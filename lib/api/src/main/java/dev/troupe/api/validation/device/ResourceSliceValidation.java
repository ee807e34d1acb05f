package dev.troupe.api.validation.device;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.validation.common.Errors;
import dev.troupe.api.validation.common.Fields;
import dev.troupe.api.validation.common.KindValidation;
import dev.troupe.api.validation.common.NameRule;
import dev.troupe.api.validation.common.Names;
import dev.troupe.api.validation.common.Path;
import dev.troupe.api.validation.pod.AffinityRules;
import dev.troupe.api.validation.storage.StorageRules;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Validates ResourceSlices: the devices of a driver, and their nodes. Driver, pool and node are immutable. */
public final class ResourceSliceValidation implements KindValidation {
    private static final Path POOL = Path.SPEC.child("pool");
    private static final int DEVICES_MAX = 128;
    /** The limit for devices with taints or shared counters. */
    private static final int RICH_DEVICES_MAX = 64;

    private static final int COUNTER_SETS_MAX = 8;

    @Override
    public NameRule names() {
        return NameRule.DNS_SUBDOMAIN;
    }

    @Override
    public void content(ObjectNode slice, Errors errors) {
        JsonNode spec = Fields.object(slice, "spec");
        StorageRules.driver(Fields.text(spec, "driver"), Path.SPEC.child("driver"), errors);
        pool(Fields.object(spec, "pool"), errors);
        nodes(spec, errors);
        JsonNode devices = Fields.list(spec, "devices");
        JsonNode counters = Fields.list(spec, "sharedCounters");
        if (!devices.isEmpty() && !counters.isEmpty()) {
            errors.invalid(Path.SPEC, "", "only one of `sharedCounters` or `devices` is allowed");
        }
        boolean rich = devices.valueStream()
                .anyMatch(device -> !Fields.list(device, "taints").isEmpty()
                        || !Fields.list(device, "consumesCounters").isEmpty());
        boolean eachHasNodes = Fields.flag(spec, "perDeviceNodeSelection");
        DeviceRules.set(
                devices,
                rich ? RICH_DEVICES_MAX : DEVICES_MAX,
                DeviceRules::nameOf,
                Path.SPEC.child("devices"),
                errors,
                (device, at) -> SlicedDeviceRules.check(device, eachHasNodes, at, errors));
        DeviceRules.set(
                counters,
                COUNTER_SETS_MAX,
                DeviceRules::nameOf,
                Path.SPEC.child("sharedCounters"),
                errors,
                (set, at) -> counters(set, "name", at, errors));
    }

    private static void pool(JsonNode pool, Errors errors) {
        DeviceRules.pool(Fields.text(pool, "name"), POOL.child("name"), errors);
        long slices = Fields.number(pool, "resourceSliceCount");
        if (slices <= 0) {
            errors.invalid(POOL.child("resourceSliceCount"), slices, Errors.NOT_POSITIVE);
        }
        long generation = Fields.number(pool, "generation");
        if (generation < 0) {
            errors.invalid(POOL.child("generation"), generation, "must be greater than or equal to zero");
        }
    }

    private static void nodes(JsonNode spec, Errors errors) {
        List<String> set = new ArrayList<>();
        if (Fields.has(spec, "nodeName")) {
            String node = Fields.text(spec, "nodeName");
            if (node.isEmpty()) {
                errors.invalid(Path.SPEC.child("nodeName"), node, "must be either unset or set to a non-empty string");
            } else {
                set.add("`nodeName`");
                errors.invalid(Path.SPEC.child("nodeName"), node, Names.dnsSubdomain(node));
            }
        }
        if (Fields.has(spec, "nodeSelector")) {
            set.add("`nodeSelector`");
            JsonNode selector = spec.path("nodeSelector");
            Path path = Path.SPEC.child("nodeSelector");
            AffinityRules.nodeSelector(selector, path, errors);
            JsonNode terms = Fields.list(selector, "nodeSelectorTerms");
            if (terms.size() != 1) {
                errors.invalid(path.child("nodeSelectorTerms"), terms, "must have exactly one node selector term");
            }
        }
        for (String field : new String[] {"allNodes", "perDeviceNodeSelection"}) {
            if (Fields.flag(spec, field)) {
                set.add('`' + field + '`');
            } else if (Fields.has(spec, field)) {
                errors.invalid(Path.SPEC.child(field), spec.path(field), "must be either unset or set to true");
            }
        }
        String oneOf = "exactly one of `nodeName`, `nodeSelector`, `allNodes`, `perDeviceNodeSelection` is required";
        if (set.isEmpty()) {
            errors.required(Path.SPEC, oneOf);
        } else if (set.size() > 1) {
            errors.invalid(Path.SPEC, "{" + String.join(", ", set) + "}", oneOf + ", but multiple fields are set");
        }
    }

    /** A named set of counters, as provided or consumed. */
    static void counters(JsonNode set, String nameField, Path path, Errors errors) {
        String name = Fields.text(set, nameField);
        if (name.isEmpty()) {
            errors.required(path.child(nameField));
        } else {
            errors.invalid(path.child(nameField), name, Names.dnsLabel(name));
        }
        Path at = path.child("counters");
        JsonNode counters = Fields.object(set, "counters");
        if (counters.isEmpty()) {
            errors.required(at);
        } else if (counters.size() > DeviceRules.LIST_MAX) {
            errors.tooMany(at, counters.size(), DeviceRules.LIST_MAX);
        } else {
            for (Map.Entry<String, JsonNode> counter : counters.properties()) {
                errors.invalid(at, counter.getKey(), Names.dnsLabel(counter.getKey()));
            }
        }
    }

    @Override
    public void update(ObjectNode old, ObjectNode next, Errors errors) {
        JsonNode before = Fields.object(old, "spec");
        JsonNode after = Fields.object(next, "spec");
        StorageRules.fixed(
                Fields.object(before, "pool"), Fields.object(after, "pool"), "name", POOL.child("name"), errors);
        StorageRules.fixed(before, after, "driver", Path.SPEC.child("driver"), errors);
        StorageRules.fixed(before, after, "nodeName", Path.SPEC.child("nodeName"), errors);
    }
}
