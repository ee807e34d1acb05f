package dev.troupe.customresource.cel;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.primitives.UnsignedLong;
import dev.troupe.api.JsonEquality;
import dev.troupe.customresource.schema.Structural;
import dev.troupe.customresource.value.GoValues;
import java.math.BigDecimal;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Compares values in rules. The schema of lists says whether their order matters. */
final class RuleEquality {
    private RuleEquality() {}

    static boolean same(Object left, Object right) {
        if (left == right) {
            return true;
        }
        if (left instanceof Number a && right instanceof Number b) {
            return a.getClass() == b.getClass() ? a.equals(b) : sameNumber(a, b);
        }
        if (left instanceof List<?> a && right instanceof List<?> b) {
            ListValue list = a instanceof ListValue value ? value : ListValue.of(List.copyOf(a), null);
            return b instanceof ListValue other && !(a instanceof ListValue) ? other.isSame(a) : list.isSame(b);
        }
        if (left instanceof Map<?, ?> a && right instanceof Map<?, ?> b) {
            return a.size() == b.size()
                    && a.entrySet().stream().allMatch(entry -> {
                        Object other = b.get(entry.getKey());
                        return other != null && same(entry.getValue(), other);
                    });
        }
        return left.equals(right);
    }

    private static boolean sameNumber(Number left, Number right) {
        double a = left.doubleValue();
        double b = right.doubleValue();
        boolean finite = Double.isFinite(a) && Double.isFinite(b);
        return finite ? exact(left).compareTo(exact(right)) == 0 : a == b;
    }

    private static BigDecimal exact(Number number) {
        return switch (number) {
            case Double value -> new BigDecimal(value);
            case UnsignedLong value -> new BigDecimal(value.bigIntegerValue());
            default -> BigDecimal.valueOf(number.longValue());
        };
    }

    /** Whether two values of a schema are the same; absent fields are the same as null. */
    static boolean same(@Nullable Structural schema, JsonNode left, JsonNode right) {
        if (schema == null || left.getNodeType() != right.getNodeType() || left.isValueNode()) {
            return JsonEquality.same(left, right);
        }
        if (left.size() != right.size()) {
            return false;
        }
        if (left.isObject()) {
            for (Map.Entry<String, JsonNode> field : left.properties()) {
                JsonNode other = right.get(field.getKey());
                if (other == null || !same(schema.field(field.getKey()), field.getValue(), other)) {
                    return false;
                }
            }
            return true;
        }
        return elements(schema, left, right);
    }

    private static boolean elements(Structural schema, JsonNode left, JsonNode right) {
        if (schema.listType().equals("set")) {
            Set<String> known = new HashSet<>();
            left.forEach(element -> known.add(GoValues.show(element)));
            return right.valueStream().allMatch(element -> known.contains(GoValues.show(element)));
        }
        boolean keyed = schema.listType().equals("map");
        ListIndex index = schema.index(left);
        for (int i = 0; i < right.size(); i++) {
            JsonNode before = keyed ? index.find(right.get(i)) : left.get(i);
            if (before == null || !same(schema.items(), before, right.get(i))) {
                return false;
            }
        }
        return true;
    }
}
