package dev.troupe.api.validation.device;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.IpNetwork;
import dev.troupe.api.validation.common.Errors;
import dev.troupe.api.validation.common.Fields;
import dev.troupe.api.validation.common.LabelRules;
import dev.troupe.api.validation.common.Names;
import dev.troupe.api.validation.common.Path;
import dev.troupe.api.validation.common.Sizes;
import dev.troupe.api.validation.pod.AffinityRules;
import dev.troupe.api.validation.storage.StorageRules;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/** Validates the status of a ResourceClaim: the allocated devices, their users, and the drivers' reports. */
final class ClaimStatusRules {
    private static final int USERS_MAX = 256;
    private static final int CONDITIONS_MAX = 8;
    private static final int ADDRESSES_MAX = 16;
    private static final int INTERFACE_MAX = 256;
    private static final int HARDWARE_ADDRESS_MAX = 128;
    private static final Pattern UID = Pattern.compile("[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}");
    private static final String UID_MESSAGE = "uid must be in RFC 4122 normalized form, "
            + "`xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx` with lowercase hexadecimal characters";
    private static final List<String> SOURCES = List.of("FromClaim", "FromClass");

    private final Map<String, Set<String>> requests;
    private final Errors errors;

    ClaimStatusRules(JsonNode spec, Errors errors) {
        this.requests = DeviceClaimRules.names(spec);
        this.errors = errors;
    }

    /**
     * @param deleted whether the claim is being deleted, so that no further pod may use it
     */
    void check(JsonNode old, JsonNode next, boolean deleted) {
        Path users = Path.STATUS.child("reservedFor");
        JsonNode reserved = Fields.list(next, "reservedFor");
        DeviceRules.set(reserved, USERS_MAX, user -> Fields.text(user, "uid"), users, errors, this::user);
        JsonNode allocation = Fields.object(next, "allocation");
        Set<String> allocated = new HashSet<>();
        Fields.list(Fields.object(allocation, "devices"), "results").forEach(result -> allocated.add(device(result)));
        DeviceRules.set(
                Fields.list(next, "devices"),
                DeviceRules.NOT_LIMITED,
                ClaimStatusRules::device,
                Path.STATUS.child("devices"),
                errors,
                (device, path) -> deviceStatus(device, allocated, path));
        if (!reserved.isEmpty() && !allocation.isObject()) {
            errors.forbidden(users, "may not be specified when `allocated` is not set");
        } else if (deleted && hasNew(Fields.list(old, "reservedFor"), reserved)) {
            errors.forbidden(
                    users, "new entries may not be added while `deallocationRequested` or `deletionTimestamp` are set");
        }
        if (Fields.has(old, "allocation") && allocation.isObject()) {
            StorageRules.fixed(old, next, "allocation", Path.STATUS.child("allocation"), errors);
        } else if (allocation.isObject()) {
            allocation(allocation, Path.STATUS.child("allocation"));
        }
    }

    private static boolean hasNew(JsonNode old, JsonNode next) {
        Set<JsonNode> known = new HashSet<>();
        old.forEach(known::add);
        return next.valueStream().anyMatch(user -> !known.contains(user));
    }

    /** The name of a device in Kubernetes' format. */
    private static String device(JsonNode device) {
        String share = Fields.text(device, "shareID");
        return Fields.text(device, "driver")
                + '/'
                + Fields.text(device, "pool")
                + '/'
                + Fields.text(device, "device")
                + (share.isEmpty() ? "" : '/' + share);
    }

    private void user(JsonNode user, Path path) {
        for (String field : new String[] {"resource", "name", "uid"}) {
            if (Fields.text(user, field).isEmpty()) {
                errors.required(path.child(field));
            }
        }
    }

    private void allocation(JsonNode allocation, Path path) {
        JsonNode devices = Fields.object(allocation, "devices");
        Path at = path.child("devices");
        DeviceRules.list(
                Fields.list(devices, "results"), DeviceRules.LIST_MAX, at.child("results"), errors, this::result);
        DeviceRules.list(
                Fields.list(devices, "config"),
                2 * DeviceRules.LIST_MAX,
                at.child("config"),
                errors,
                (config, place) -> {
                    String source = Fields.text(config, "source");
                    if (source.isEmpty()) {
                        errors.required(place.child("source"));
                    } else if (!SOURCES.contains(source)) {
                        errors.notSupported(place.child("source"), source, SOURCES);
                    }
                    DeviceClaimRules.references(config, requests, place, errors);
                    DeviceRules.configuration(config, place, errors);
                });
        if (Fields.has(allocation, "nodeSelector")) {
            AffinityRules.nodeSelector(allocation.path("nodeSelector"), path.child("nodeSelector"), errors);
        }
    }

    private void result(JsonNode result, Path path) {
        DeviceClaimRules.reference(Fields.text(result, "request"), requests, path.child("request"), errors);
        place(result, path);
        DeviceRules.bindingConditions(result, path, errors);
    }

    /** Checks the names that identify a device. */
    private void place(JsonNode device, Path path) {
        StorageRules.driver(Fields.text(device, "driver"), path.child("driver"), errors);
        DeviceRules.pool(Fields.text(device, "pool"), path.child("pool"), errors);
        String name = Fields.text(device, "device");
        errors.invalid(path.child("device"), name, Names.dnsLabel(name));
        String share = Fields.text(device, "shareID");
        if (Fields.has(device, "shareID") && !UID.matcher(share).matches()) {
            errors.invalid(path.child("shareID"), share, UID_MESSAGE);
        }
    }

    private void deviceStatus(JsonNode device, Set<String> allocated, Path path) {
        place(device, path);
        if (!allocated.contains(device(device))) {
            errors.invalid(path, device(device), "must be an allocated device in the claim");
        }
        DeviceRules.set(
                Fields.list(device, "conditions"),
                CONDITIONS_MAX,
                condition -> Fields.text(condition, "type"),
                path.child("conditions"),
                errors,
                (condition, at) -> LabelRules.labelName(Fields.text(condition, "type"), at.child("type"), errors));
        if (Fields.has(device, "data")) {
            DeviceRules.data(device.path("data"), path.child("data"), errors);
        }
        JsonNode network = Fields.object(device, "networkData");
        Path at = path.child("networkData");
        shorterThan(network, "interfaceName", INTERFACE_MAX, at);
        shorterThan(network, "hardwareAddress", HARDWARE_ADDRESS_MAX, at);
        DeviceRules.set(
                Fields.list(network, "ips"), ADDRESSES_MAX, Fields::text, at.child("ips"), errors, (ip, place) -> {
                    if (IpNetwork.around(Fields.text(ip)).isEmpty()) {
                        errors.invalid(
                                place,
                                Fields.text(ip),
                                "must be a valid address in CIDR form, (e.g. 10.9.8.7/24 or 2001:db8::1/64)");
                    }
                });
    }

    private void shorterThan(JsonNode owner, String field, int limit, Path path) {
        if (Sizes.utf8(Fields.text(owner, field)) > limit) {
            errors.tooLong(path.child(field), limit);
        }
    }
}
