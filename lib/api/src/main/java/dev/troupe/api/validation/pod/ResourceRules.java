package dev.troupe.api.validation.pod;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.quantity.PodAmounts;
import dev.troupe.api.quantity.Quantity;
import dev.troupe.api.validation.common.Errors;
import dev.troupe.api.validation.common.Fields;
import dev.troupe.api.validation.common.Names;
import dev.troupe.api.validation.common.Path;
import dev.troupe.api.validation.common.ResourceQuantities;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Validates {@code resources}: requests, limits and claims. */
public final class ResourceRules {
    private static final List<String> POD_RESOURCES = List.of("cpu", "hugepages-", "memory");

    private ResourceRules() {}

    /**
     * Checks the requirements of a container.
     *
     * @param claims the names under the pod's {@code resourceClaims}
     */
    static void container(JsonNode resources, Set<String> claims, Path path, Errors errors) {
        if (resources.isEmpty()) {
            return;
        }
        requirements(resources, path, errors);
        claims(Fields.list(resources, "claims"), claims, path.child("claims"), errors);
    }

    /** Checks the requirements of the pod as a whole. */
    static void pod(JsonNode spec, Path path, Errors errors) {
        JsonNode resources = Fields.object(spec, "resources");
        if (resources.isEmpty()) {
            return;
        }
        if (Fields.has(resources, "claims")) {
            errors.forbidden(path.child("claims"), "claims may not be set for Resources at pod-level");
        }
        for (String side : new String[] {"limits", "requests"}) {
            for (Map.Entry<String, JsonNode> entry : Fields.entries(resources, side)) {
                String resource = entry.getKey();
                if (!POD_RESOURCES.contains(resource) && !ResourceQuantities.isHugePages(resource)) {
                    errors.notSupported(path.child(side).key(resource), resource, POD_RESOURCES);
                }
            }
        }
        requirements(resources, path, errors);
        enoughForContainers(spec, resources, path, errors);
    }

    private static void enoughForContainers(JsonNode spec, JsonNode resources, Path path, Errors errors) {
        JsonNode requests = Fields.object(resources, "requests");
        PodAmounts.sum(spec, "requests").forEach((resource, sum) -> {
            Quantity whole = ResourceQuantities.parse(requests.path(resource));
            if (whole != null && sum.compareTo(whole) > 0) {
                errors.invalid(
                        path.child("requests").key(resource),
                        whole.toString(),
                        "must be greater than or equal to aggregate container requests of " + sum);
            }
        });
        JsonNode limits = Fields.object(resources, "limits");
        PodAmounts.sum(spec, "limits").forEach((resource, sum) -> {
            Quantity whole = ResourceQuantities.parse(limits.path(resource));
            if (ResourceQuantities.isHugePages(resource) && whole != null && sum.compareTo(whole) > 0) {
                errors.invalid(
                        path.child("limits").key(resource),
                        whole.toString(),
                        "must be greater than or equal to aggregate container limits of " + sum);
            }
        });
        int i = 0;
        for (JsonNode container : Fields.list(spec, "containers")) {
            Path at = path.child("containers").index(i++);
            for (Map.Entry<String, JsonNode> entry : Fields.entries(Fields.object(container, "resources"), "limits")) {
                Quantity limit = ResourceQuantities.parse(entry.getValue());
                Quantity whole = ResourceQuantities.parse(limits.path(entry.getKey()));
                if (limit != null && whole != null && limit.compareTo(whole) > 0) {
                    errors.invalid(
                            at.key(entry.getKey()).child("limits"),
                            limit.toString(),
                            "must be less than or equal to pod limits of " + whole);
                }
            }
        }
    }

    /** Checks a list of quantities, such as {@code overhead}. */
    public static void amounts(JsonNode parent, String field, Path path, Errors errors) {
        for (Map.Entry<String, JsonNode> entry : Fields.entries(parent, field)) {
            Path at = path.key(entry.getKey());
            ResourceQuantities.containerResource(entry.getKey(), at, errors);
            ResourceQuantities.check(entry.getKey(), entry.getValue(), at, errors);
        }
    }

    private static void requirements(JsonNode resources, Path path, Errors errors) {
        Map<String, Quantity> limits = new HashMap<>();
        for (Map.Entry<String, JsonNode> entry : Fields.entries(resources, "limits")) {
            Quantity quantity = amount(entry, path.child("limits").key(entry.getKey()), errors);
            if (quantity != null) {
                limits.put(entry.getKey(), quantity);
            }
        }
        for (Map.Entry<String, JsonNode> entry : Fields.entries(resources, "requests")) {
            Quantity quantity = amount(entry, path.child("requests").key(entry.getKey()), errors);
            if (quantity != null) {
                withinLimit(entry.getKey(), quantity, limits.get(entry.getKey()), path, errors);
            }
        }
        hugePagesNeedCompany(resources, path, errors);
    }

    private static @Nullable Quantity amount(Map.Entry<String, JsonNode> entry, Path path, Errors errors) {
        String resource = entry.getKey();
        ResourceQuantities.containerResource(resource, path, errors);
        Quantity quantity = ResourceQuantities.check(resource, entry.getValue(), path, errors);
        if (quantity != null && ResourceQuantities.isHugePages(resource)) {
            ResourceQuantities.hugePages(resource, quantity, path, errors);
        }
        return quantity;
    }

    private static void withinLimit(
            String resource, Quantity request, @Nullable Quantity limit, Path path, Errors errors) {
        boolean exact = !ResourceQuantities.mayOvercommit(resource);
        if (limit == null) {
            if (exact) {
                errors.required(path.child("limits"), "Limit must be set for non overcommitable resources");
            }
        } else if (exact && request.compareTo(limit) != 0) {
            errors.invalid(
                    path.child("requests"), request.toString(), "must be equal to " + resource + " limit of " + limit);
        } else if (request.compareTo(limit) > 0) {
            errors.invalid(
                    path.child("requests"),
                    request.toString(),
                    "must be less than or equal to " + resource + " limit of " + limit);
        }
    }

    private static void hugePagesNeedCompany(JsonNode resources, Path path, Errors errors) {
        Set<String> names = new HashSet<>();
        for (String list : new String[] {"limits", "requests"}) {
            Fields.entries(resources, list).forEach(entry -> names.add(entry.getKey()));
        }
        boolean hugePages = names.stream().anyMatch(ResourceQuantities::isHugePages);
        if (hugePages && !names.contains("cpu") && !names.contains("memory")) {
            errors.forbidden(path, "HugePages require cpu or memory");
        }
    }

    private static void claims(JsonNode claims, Set<String> known, Path path, Errors errors) {
        Set<String> seen = new HashSet<>();
        int i = 0;
        for (JsonNode claim : claims) {
            Path at = path.index(i++);
            String name = Fields.text(claim, "name");
            String request = Fields.text(claim, "request");
            if (name.isEmpty()) {
                errors.required(at);
                continue;
            }
            if (!request.isEmpty()) {
                errors.invalid(at.child("request"), request, Names.dnsLabel(request));
            }
            String key = request.isEmpty() ? name : name + '/' + request;
            if (!seen.add(key)) {
                errors.duplicate(at, key);
            }
            if (!known.contains(name) && !errors.isFull()) {
                errors.notFound(
                        at,
                        name,
                        "must be one of the names in pod.spec.resourceClaims"
                                + (known.isEmpty()
                                        ? " which is empty"
                                        : ": " + String.join(", ", new TreeSet<>(known))));
            }
        }
    }
}
