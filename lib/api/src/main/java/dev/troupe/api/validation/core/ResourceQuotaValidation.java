package dev.troupe.api.validation.core;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.api.Resources;
import dev.troupe.api.quantity.Quantity;
import dev.troupe.api.validation.common.Errors;
import dev.troupe.api.validation.common.Fields;
import dev.troupe.api.validation.common.KindValidation;
import dev.troupe.api.validation.common.NameRule;
import dev.troupe.api.validation.common.Path;
import dev.troupe.api.validation.common.ResourceQuantities;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** Validates ResourceQuotas: names and amounts of resources, and scopes. */
public final class ResourceQuotaValidation implements KindValidation {
    private static final List<String> FLAGS =
            List.of("Terminating", "NotTerminating", "BestEffort", "NotBestEffort", "CrossNamespacePodAffinity");
    private static final String PRIORITY = "PriorityClass";
    private static final String ATTRIBUTES = "VolumeAttributesClass";
    private static final Set<String> OF_PODS =
            Set.of(Resources.PODS, "cpu", "memory", "limits.cpu", "limits.memory", "requests.cpu", "requests.memory");
    private static final Set<String> OF_CLAIMS = Set.of(Resources.PERSISTENT_VOLUME_CLAIMS, "requests.storage");

    @Override
    public NameRule names() {
        return NameRule.DNS_SUBDOMAIN;
    }

    @Override
    public void content(ObjectNode quota, Errors errors) {
        JsonNode spec = Fields.object(quota, "spec");
        amounts(spec, "hard", Path.SPEC, errors);
        Set<String> hard = new TreeSet<>();
        Fields.entries(spec, "hard").forEach(entry -> hard.add(entry.getKey()));
        scopes(spec, hard, errors);
        selector(spec, hard, errors);
    }

    @Override
    public void update(ObjectNode old, ObjectNode next, Errors errors) {
        JsonNode scopes = Fields.object(next, "spec").path("scopes");
        if (!Set.copyOf(Json.texts(Fields.object(old, "spec").path("scopes"))).equals(Set.copyOf(Json.texts(scopes)))) {
            errors.invalid(Path.SPEC.child("scopes"), scopes, Errors.IMMUTABLE);
        }
    }

    @Override
    public void status(ObjectNode old, ObjectNode next, Errors errors) {
        JsonNode status = Fields.object(next, "status");
        amounts(status, "hard", Path.STATUS, errors);
        amounts(status, "used", Path.STATUS, errors);
    }

    private static void amounts(JsonNode parent, String field, Path path, Errors errors) {
        for (Map.Entry<String, JsonNode> entry : Fields.entries(parent, field)) {
            String resource = entry.getKey();
            Path at = path.child(field).key(resource);
            QuotaResourceNames.check(resource, at, errors);
            if (resource.indexOf('/') < 0 && !QuotaResourceNames.isQuota(resource)) {
                errors.invalid(at, resource, "must be a standard resource for quota");
            }
            Quantity amount = ResourceQuantities.parse(entry.getValue());
            if (amount == null) {
                errors.invalid(at, Fields.text(entry.getValue()), Quantity.FORMAT_ERROR);
                continue;
            }
            if (amount.signum() < 0) {
                errors.invalid(at, amount.toString(), Errors.NEGATIVE);
            }
            if (QuotaResourceNames.isWhole(resource) && amount.milliValue() % 1000 != 0) {
                errors.invalid(at, amount.toString(), "must be an integer");
            }
        }
    }

    private static void scopes(JsonNode spec, Set<String> hard, Errors errors) {
        JsonNode scopes = Fields.list(spec, "scopes");
        Path path = Path.SPEC.child("scopes");
        for (String name : new LinkedHashSet<>(Json.texts(scopes))) {
            if (!isScope(name)) {
                errors.invalid(path, scopes, "unsupported scope");
            }
            if (!errors.isFull() && hard.stream().anyMatch(resource -> !isValidFor(name, resource))) {
                errors.invalid(path, scopes, "unsupported scope applied to resource");
            }
        }
        if (conflict(Set.copyOf(Json.texts(scopes)))) {
            errors.invalid(path, scopes, "conflicting scopes");
        }
    }

    private static void selector(JsonNode spec, Set<String> hard, Errors errors) {
        JsonNode selector = Fields.object(spec, "scopeSelector");
        Path path = Path.SPEC.child("scopeSelector").child("matchExpressions");
        Set<String> names = new HashSet<>();
        for (JsonNode expression : Fields.list(selector, "matchExpressions")) {
            String scope = Fields.text(expression, "scopeName");
            boolean isNew = names.add(scope);
            if (!isScope(scope)) {
                errors.invalid(path.child("scopeName"), scope, "unsupported scope");
            }
            if (isNew && !errors.isFull() && hard.stream().anyMatch(resource -> !isValidFor(scope, resource))) {
                errors.invalid(path, shown(selector), "unsupported scope applied to resource");
            }
            operator(expression, scope, path, errors);
        }
        if (conflict(names)) {
            errors.invalid(path, spec.path("scopes"), "conflicting scopes");
        }
    }

    private static void operator(JsonNode expression, String scope, Path path, Errors errors) {
        String operator = Fields.text(expression, "operator");
        JsonNode values = Fields.list(expression, "values");
        if (FLAGS.contains(scope) && !operator.equals("Exists")) {
            errors.invalid(
                    path.child("operator"),
                    operator,
                    "must be 'Exists' when scope is any of ResourceQuotaScopeTerminating,"
                            + " ResourceQuotaScopeNotTerminating, ResourceQuotaScopeBestEffort,"
                            + " ResourceQuotaScopeNotBestEffort or ResourceQuotaScopeCrossNamespacePodAffinity");
        }
        switch (operator) {
            case "In", "NotIn" -> {
                if (values.isEmpty()) {
                    errors.required(
                            path.child("values"),
                            "must be at least one value when `operator` is 'In' or 'NotIn' for scope selector");
                }
            }
            case "Exists", "DoesNotExist" -> {
                if (!values.isEmpty()) {
                    errors.invalid(
                            path.child("values"),
                            values,
                            "must be no value when `operator` is 'Exist' or 'DoesNotExist' for scope selector");
                }
            }
            default -> errors.invalid(path.child("operator"), operator, "not a valid selector operator");
        }
    }

    private static boolean isScope(String name) {
        return FLAGS.contains(name) || name.equals(PRIORITY) || name.equals(ATTRIBUTES);
    }

    /** Whether a quota with this scope may limit the resource; only standard resources are restricted. */
    private static boolean isValidFor(String scope, String resource) {
        if (!QuotaResourceNames.isQuota(resource) || !isScope(scope)) {
            return true;
        }
        return switch (scope) {
            case "BestEffort" -> resource.equals(Resources.PODS);
            case ATTRIBUTES -> OF_CLAIMS.contains(resource);
            default -> OF_PODS.contains(resource);
        };
    }

    private static boolean conflict(Set<String> scopes) {
        return scopes.containsAll(List.of("BestEffort", "NotBestEffort"))
                || scopes.containsAll(List.of("Terminating", "NotTerminating"));
    }

    /** The selector as in Kubernetes' error message, which shows the names of an internal type. */
    private static JsonNode shown(JsonNode selector) {
        ObjectNode shown = Json.object();
        ArrayNode expressions = shown.putArray("MatchExpressions");
        for (JsonNode expression : Fields.list(selector, "matchExpressions")) {
            ObjectNode entry = expressions.addObject();
            entry.put("ScopeName", Fields.text(expression, "scopeName"));
            entry.put("Operator", Fields.text(expression, "operator"));
            entry.set("Values", expression.get("values"));
        }
        return shown;
    }
}
