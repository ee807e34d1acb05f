package dev.troupe.api.validation.common;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.troupe.api.quantity.Quantity;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Compares two trees as Kubernetes does. Clients that use Go structs omit zero values and reformat quantities, so
 * {@code hostNetwork: false} equals an absent field, and {@code 1000m} equals {@code 1} in quantities.
 */
public final class SemanticEquality {
    /** Fields that are pointers in Kubernetes' types: an explicit zero differs from an absent value. */
    private static final Set<String> POINTERS = Set.of(
            "activeDeadlineSeconds",
            "allowPrivilegeEscalation",
            "automountServiceAccountToken",
            "emptyDir",
            "enableServiceLinks",
            "fsGroup",
            "hostUsers",
            "optional",
            "privileged",
            "readOnlyRootFilesystem",
            "runAsGroup",
            "runAsNonRoot",
            "runAsUser",
            "setHostnameAsFQDN",
            "shareProcessNamespace",
            "terminationGracePeriodSeconds",
            "tolerationSeconds");

    private static final Set<String> AMOUNTS = Set.of("limits", "requests", "overhead");

    private SemanticEquality() {}

    public static boolean equal(JsonNode left, JsonNode right) {
        return differences(left, right).isEmpty();
    }

    /** A path at which two trees differ. */
    public record Difference(String path, JsonNode left, JsonNode right) {}

    /** The differences at the deepest possible paths; empty if the trees are equivalent. */
    public static List<Difference> differences(JsonNode left, JsonNode right) {
        List<Difference> found = new ArrayList<>();
        if (!left.equals(right)) {
            compare("", "", "", left, right, found);
        }
        return found;
    }

    private static void compare(
            String path, String field, String parentField, JsonNode left, JsonNode right, List<Difference> found) {
        if (left.equals(right)) {
            return;
        }
        if (left.isObject() && right.isObject()) {
            Set<String> names = new LinkedHashSet<>();
            left.properties().forEach(entry -> names.add(entry.getKey()));
            for (Map.Entry<String, JsonNode> entry : right.properties()) {
                names.add(entry.getKey());
            }
            for (String name : names) {
                String at = path.isEmpty() ? name : path + '.' + name;
                compare(at, name, field, left.path(name), right.path(name), found);
            }
        } else if (left.isArray() && right.isArray() && left.size() == right.size()) {
            for (int i = 0; i < left.size(); i++) {
                compare(path + '[' + i + ']', "", field, left.path(i), right.path(i), found);
            }
        } else if (!same(field, parentField, left, right)) {
            found.add(new Difference(path, left, right));
        }
    }

    private static boolean same(String field, String parentField, JsonNode left, JsonNode right) {
        if (left.isNumber() && right.isNumber()) {
            return left.decimalValue().compareTo(right.decimalValue()) == 0;
        }
        if (isAbsent(left) && isAbsent(right)) {
            return true;
        }
        if (!POINTERS.contains(field) && isZero(left) && isZero(right)) {
            return true;
        }
        if (AMOUNTS.contains(parentField) || field.equals("sizeLimit") || field.equals("divisor")) {
            Quantity before = ResourceQuantities.parse(left);
            Quantity after = ResourceQuantities.parse(right);
            return before != null && after != null && before.compareTo(after) == 0;
        }
        return false;
    }

    private static boolean isAbsent(JsonNode node) {
        return node instanceof MissingNode || node.isNull();
    }

    private static boolean isZero(JsonNode node) {
        return isAbsent(node)
                || (node.isContainerNode() && node.isEmpty())
                || (node.isTextual() && node.textValue().isEmpty())
                || (node.isNumber() && node.asDouble() == 0)
                || (node.isBoolean() && !node.booleanValue());
    }
}
