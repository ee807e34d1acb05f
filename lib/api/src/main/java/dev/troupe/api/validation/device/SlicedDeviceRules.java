package dev.troupe.api.validation.device;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.troupe.api.validation.common.Errors;
import dev.troupe.api.validation.common.Fields;
import dev.troupe.api.validation.common.Names;
import dev.troupe.api.validation.common.Path;
import dev.troupe.api.validation.common.Sizes;
import dev.troupe.api.validation.pod.AffinityRules;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** Validates one device of a ResourceSlice: attributes, capacity and nodes. */
final class SlicedDeviceRules {
    private static final int TAINTS_MAX = 16;
    private static final int COUNTER_SETS_MAX = 2;
    private static final int VALUE_MAX = 64;
    private static final List<String> VALUES = List.of("bool", "int", "string", "version");
    private static final String NODES =
            "exactly one of `nodeName`, `nodeSelector`, or `allNodes` is required when `perDeviceNodeSelection` is set "
                    + "to true in the ResourceSlice spec";

    private static final String NUMBER = "(0|[1-9]\\d*)";
    private static final String PRE_RELEASE = "(0|[1-9]\\d*|\\d*[a-zA-Z-][0-9a-zA-Z-]*)";
    private static final String BUILD = "[0-9a-zA-Z-]+";
    /** The pattern from semver.org. */
    private static final Pattern VERSION = Pattern.compile(NUMBER + "\\." + NUMBER + "\\." + NUMBER + "(-" + PRE_RELEASE
            + "(\\." + PRE_RELEASE + ")*)?(\\+" + BUILD + "(\\." + BUILD + ")*)?");

    private SlicedDeviceRules() {}

    /**
     * @param hasNodes whether each device specifies its own nodes
     */
    static void check(JsonNode device, boolean hasNodes, Path path, Errors errors) {
        errors.invalid(path.child("name"), DeviceRules.nameOf(device), Names.dnsLabel(DeviceRules.nameOf(device)));
        JsonNode attributes = Fields.object(device, "attributes");
        JsonNode capacity = Fields.object(device, "capacity");
        int size = attributes.size() + capacity.size();
        if (size > DeviceRules.LIST_MAX) {
            errors.invalid(
                    path,
                    size,
                    "the total number of attributes and capacities must not exceed " + DeviceRules.LIST_MAX);
        }
        for (Map.Entry<String, JsonNode> attribute : attributes.properties()) {
            Path at = path.child("attributes");
            DeviceRules.qualifiedName(attribute.getKey(), at, errors);
            attribute(attribute.getValue(), at.key(attribute.getKey()), errors);
        }
        boolean shared = Fields.flag(device, "allowMultipleAllocations");
        for (Map.Entry<String, JsonNode> entry : capacity.properties()) {
            Path at = path.child("capacity");
            DeviceRules.qualifiedName(entry.getKey(), at, errors);
            Path policy = at.key(entry.getKey()).child("requestPolicy");
            if (Fields.has(entry.getValue(), "requestPolicy")) {
                if (shared) {
                    RequestPolicyRules.check(entry.getValue(), policy, errors);
                } else {
                    errors.forbidden(policy, "allowMultipleAllocations must be true");
                }
            }
        }
        DeviceRules.list(
                Fields.list(device, "taints"),
                TAINTS_MAX,
                path.child("taints"),
                errors,
                (taint, at) -> DeviceRules.taint(taint, at, errors));
        DeviceRules.set(
                Fields.list(device, "consumesCounters"),
                COUNTER_SETS_MAX,
                set -> Fields.text(set, "counterSet"),
                path.child("consumesCounters"),
                errors,
                (set, at) -> ResourceSliceValidation.counters(set, "counterSet", at, errors));
        nodes(device, hasNodes, path, errors);
        DeviceRules.bindingConditions(device, path, errors);
    }

    private static void attribute(JsonNode attribute, Path path, Errors errors) {
        long set = VALUES.stream().filter(field -> Fields.has(attribute, field)).count();
        for (String field : List.of("string", "version")) {
            String value = Fields.text(attribute, field);
            if (Sizes.utf8(value) > VALUE_MAX) {
                errors.tooLong(path.child(field), VALUE_MAX);
            }
        }
        String version = Fields.text(attribute, "version");
        if (Fields.has(attribute, "version") && !VERSION.matcher(version).matches()) {
            errors.invalid(path.child("version"), version, "must be a string compatible with semver.org spec 2.0.0");
        }
        if (set == 0) {
            errors.invalid(path, "", "exactly one value must be specified");
        } else if (set > 1) {
            errors.invalid(path, attribute, "exactly one value must be specified");
        }
    }

    private static void nodes(JsonNode device, boolean allowed, Path path, Errors errors) {
        List<String> set = new ArrayList<>();
        for (String field : new String[] {"nodeName", "nodeSelector", "allNodes"}) {
            if (Fields.has(device, field)) {
                set.add('`' + field + '`');
            }
        }
        if (!allowed) {
            if (!set.isEmpty()) {
                errors.invalid(
                        path,
                        MissingNode.getInstance(),
                        "`nodeName`, `nodeSelector` and `allNodes` can only be set if `perDeviceNodeSelection` is set"
                                + " to true in the ResourceSlice spec");
            }
            return;
        }
        String node = Fields.text(device, "nodeName");
        if (Fields.has(device, "nodeName")) {
            if (node.isEmpty()) {
                errors.invalid(path.child("nodeName"), node, "must not be empty");
            } else {
                errors.invalid(path.child("nodeName"), node, Names.dnsSubdomain(node));
            }
        }
        if (Fields.has(device, "nodeSelector")) {
            AffinityRules.nodeSelector(device.path("nodeSelector"), path.child("nodeSelector"), errors);
        }
        if (Fields.isFalse(device, "allNodes")) {
            errors.invalid(path.child("allNodes"), device.path("allNodes"), "must be either unset or set to true");
        }
        if (set.isEmpty()) {
            errors.required(path, NODES);
        } else if (set.size() > 1) {
            errors.invalid(path, "{" + String.join(", ", set) + "}", NODES);
        }
    }
}
