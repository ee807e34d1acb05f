package dev.troupe.api.validation.device;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.NullNode;
import dev.troupe.api.validation.common.Errors;
import dev.troupe.api.validation.common.Fields;
import dev.troupe.api.validation.common.Names;
import dev.troupe.api.validation.common.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Validates the spec of a ResourceClaim: requests, common constraints of the devices, and configuration for drivers.
 */
public final class DeviceClaimRules {
    private static final int ALTERNATIVES_MAX = 8;
    private static final String UNKNOWN_REQUEST = "must be the name of a request in the claim or the name of a request "
            + "and a subrequest separated by '/'";
    private static final List<String> MODES = List.of("All", "ExactCount");

    private DeviceClaimRules() {}

    /** @param spec the spec of a claim, or of the claims of a template */
    static void check(JsonNode spec, Path path, Errors errors) {
        JsonNode devices = Fields.object(spec, "devices");
        Path at = path.child("devices");
        DeviceRules.set(
                Fields.list(devices, "requests"),
                DeviceRules.LIST_MAX,
                DeviceRules::nameOf,
                at.child("requests"),
                errors,
                (request, place) -> request(request, place, errors));
        Map<String, Set<String>> names = names(spec);
        DeviceRules.list(
                Fields.list(devices, "constraints"),
                DeviceRules.LIST_MAX,
                at.child("constraints"),
                errors,
                (constraint, place) -> constraint(constraint, names, place, errors));
        DeviceRules.list(
                Fields.list(devices, "config"), DeviceRules.LIST_MAX, at.child("config"), errors, (config, place) -> {
                    references(config, names, place, errors);
                    DeviceRules.configuration(config, place, errors);
                });
    }

    /** The names of all requests, each with those of its alternatives. */
    public static Map<String, Set<String>> names(JsonNode spec) {
        Map<String, Set<String>> names = new HashMap<>();
        for (JsonNode request : Fields.list(Fields.object(spec, "devices"), "requests")) {
            Set<String> alternatives = new HashSet<>();
            Fields.list(request, "firstAvailable").forEach(each -> alternatives.add(DeviceRules.nameOf(each)));
            names.put(DeviceRules.nameOf(request), alternatives);
        }
        return names;
    }

    private static void request(JsonNode request, Path path, Errors errors) {
        errors.invalid(path.child("name"), DeviceRules.nameOf(request), Names.dnsLabel(DeviceRules.nameOf(request)));
        JsonNode alternatives = Fields.list(request, "firstAvailable");
        boolean exactly = Fields.has(request, "exactly");
        if (exactly && !alternatives.isEmpty()) {
            errors.invalid(
                    path,
                    NullNode.getInstance(),
                    "exactly one of `exactly` or `firstAvailable` is required, but multiple fields are set");
        } else if (exactly) {
            wanted(request.path("exactly"), path.child("exactly"), errors);
        } else if (alternatives.isEmpty()) {
            errors.required(path, "exactly one of `exactly` or `firstAvailable` is required");
        } else {
            DeviceRules.set(
                    alternatives,
                    ALTERNATIVES_MAX,
                    DeviceRules::nameOf,
                    path.child("firstAvailable"),
                    errors,
                    (alternative, at) -> {
                        String name = DeviceRules.nameOf(alternative);
                        errors.invalid(at.child("name"), name, Names.dnsLabel(name));
                        wanted(alternative, at, errors);
                    });
        }
    }

    private static void wanted(JsonNode wanted, Path path, Errors errors) {
        String deviceClass = Fields.text(wanted, "deviceClassName");
        if (deviceClass.isEmpty()) {
            errors.required(path.child("deviceClassName"));
        } else {
            errors.invalid(path.child("deviceClassName"), deviceClass, Names.dnsSubdomain(deviceClass));
        }
        DeviceRules.selectors(wanted, path, errors);
        String mode = Fields.text(wanted, "allocationMode");
        long count = Fields.number(wanted, "count");
        if (!MODES.contains(mode)) {
            errors.notSupported(path.child("allocationMode"), mode, MODES);
        } else if (mode.equals("All") && count != 0) {
            errors.invalid(path.child("count"), count, "must not be specified when allocationMode is 'All'");
        } else if (mode.equals("ExactCount") && count <= 0) {
            errors.invalid(path.child("count"), count, Errors.NOT_POSITIVE);
        }
        int i = 0;
        for (JsonNode toleration : Fields.list(wanted, "tolerations")) {
            DeviceRules.toleration(toleration, path.child("tolerations").index(i++), errors);
        }
    }

    private static void constraint(JsonNode constraint, Map<String, Set<String>> names, Path path, Errors errors) {
        references(constraint, names, path, errors);
        for (String field : List.of("matchAttribute", "distinctAttribute")) {
            if (Fields.has(constraint, field)) {
                String name = Fields.text(constraint, field);
                DeviceRules.qualifiedName(name, path.child(field), errors);
                if (!name.contains("/")) {
                    errors.invalid(
                            path.child(field),
                            name,
                            "a fully qualified name must be a domain and a name separated by a slash");
                }
                return;
            }
        }
        errors.required(
                path,
                "exactly one of \"matchAttribute\" or \"distinctAttribute\" is required, but multiple fields are set");
    }

    /** Checks the list {@code requests} of an element that refers to some of the requests. */
    public static void references(JsonNode owner, Map<String, Set<String>> names, Path path, Errors errors) {
        DeviceRules.set(
                Fields.list(owner, "requests"),
                DeviceRules.LIST_MAX,
                Fields::text,
                path.child("requests"),
                errors,
                (name, at) -> reference(Fields.text(name), names, at, errors));
    }

    public static void reference(String name, Map<String, Set<String>> names, Path path, Errors errors) {
        String[] parts = name.split("/", -1);
        if (parts.length > 2) {
            errors.invalid(path, name, UNKNOWN_REQUEST);
            return;
        }
        for (String part : parts) {
            errors.invalid(path, part, Names.dnsLabel(part));
        }
        Set<String> alternatives = names.get(parts[0]);
        if (alternatives == null || (parts.length == 2 && !alternatives.contains(parts[1]))) {
            errors.invalid(path, name, UNKNOWN_REQUEST);
        }
    }
}
