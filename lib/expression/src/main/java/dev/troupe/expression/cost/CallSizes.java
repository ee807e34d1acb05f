package dev.troupe.expression.cost;

import dev.cel.common.values.CelByteString;
import java.util.Collection;
import java.util.List;

/** The cost of a call for its actual arguments, and the size of what it will return. */
final class CallSizes {
    private static final double LIMIT = CostBudget.ONE_EXPRESSION / CallCosts.CHARACTER;

    private CallSizes() {}

    /** @param values the arguments; the first one is the target if {@code isMember} */
    static CallCosts.Call of(String function, boolean isMember, List<Object> values) {
        List<CallCosts.Argument> arguments =
                values.stream().<CallCosts.Argument>map(ActualValue::new).toList();
        boolean hasTarget = isMember || function.equals("matches");
        CallCosts.Argument target = hasTarget ? arguments.getFirst() : null;
        List<CallCosts.Argument> others = hasTarget ? arguments.subList(1, arguments.size()) : arguments;
        CallCosts.Call call = CallCosts.of(function, target, others);
        if (call == null) {
            call = StandardCosts.of(overload(function, values), target, others);
        }
        return switch (function) {
            case "replace" -> new CallCosts.Call(call.cost(), SizeRange.of(replaced(values)));
            case "format" ->
                new CallCosts.Call(
                        call.cost(),
                        SizeRange.of(ActualValue.length(values.getFirst()) + TextSize.of(values.getLast(), LIMIT)));
            default -> call;
        };
    }

    /** The name of the function for values of this type. */
    private static String overload(String function, List<Object> values) {
        Object first = values.getFirst();
        boolean isText = first instanceof String;
        return switch (function) {
            case "_+_" -> isText ? "add_string" : other(first, "add_bytes");
            case "_==_" -> "equals";
            case "_!=_" -> "not_equals";
            case "_<_", "_<=_", "_>_", "_>=_" -> isText ? "less_string" : other(first, "less_bytes");
            case "@in" -> values.getLast() instanceof Collection<?> ? "in_list" : "";
            case "contains" -> "contains_string";
            case "startsWith" -> "starts_with_string";
            case "endsWith" -> "ends_with_string";
            case "matches" -> "matches_string";
            case "bytes" -> isText ? "string_to_bytes" : "";
            case "string" -> other(first, "bytes_to_string");
            case "strings.quote" -> "strings_quote";
            default -> function;
        };
    }

    private static String other(Object first, String ofBytes) {
        return first instanceof CelByteString ? ofBytes : "";
    }

    /** The greatest possible length is often far from the real one, which takes no longer to find than the call. */
    private static double replaced(List<Object> values) {
        if (!(values.get(0) instanceof String text)
                || !(values.get(1) instanceof String old)
                || !(values.get(2) instanceof String replacement)) {
            return 0;
        }
        double maxReplacements =
                values.size() > 3 && values.get(3) instanceof Long limit && limit >= 0 ? limit : SizeRange.LIMIT;
        double count = 0;
        if (old.isEmpty()) {
            count = text.length() + 1.0;
        } else if (replacement.length() > old.length()) {
            for (int at = text.indexOf(old); at >= 0; at = text.indexOf(old, at + old.length())) {
                count++;
            }
        }
        return text.length() + Math.min(count, maxReplacements) * (replacement.length() - old.length());
    }
}
