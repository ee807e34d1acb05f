package dev.troupe.expression.cost;

import dev.troupe.expression.cost.CallCosts.Argument;
import dev.troupe.expression.cost.CallCosts.Call;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The costs of the functions and operators of the language itself. */
public final class StandardCosts {
    private StandardCosts() {}

    public static Call of(String overload, @Nullable Argument target, List<Argument> arguments) {
        Argument first = arguments.isEmpty() ? null : arguments.getFirst();
        Argument second = arguments.size() < 2 ? null : arguments.get(1);
        Call call = target == null || first == null ? null : member(overload, target, first);
        if (call == null && first != null) {
            call = second == null ? unary(overload, first) : binary(overload, first, second);
        }
        return call == null ? new Call(1, null) : call;
    }

    private static @Nullable Call member(String overload, Argument target, Argument argument) {
        return switch (overload) {
            case "starts_with_string", "ends_with_string" ->
                new Call(argument.size().cost(CallCosts.CHARACTER), null);
            case "matches_string" -> new Call(CallCosts.regexCost(target.size(), argument.size()), null);
            case "contains_string" -> {
                double cost = target.size().cost(CallCosts.CHARACTER)
                        * argument.size().cost(CallCosts.CHARACTER);
                yield new Call(Math.min(SizeRange.LIMIT, cost), null);
            }
            default -> overload.contains("format") ? new Call(target.size().cost(CallCosts.CHARACTER), null) : null;
        };
    }

    private static @Nullable Call unary(String overload, Argument argument) {
        SizeRange size = argument.size();
        double cost = size.cost(CallCosts.CHARACTER);
        return switch (overload) {
            case "string_to_bytes" -> new Call(cost, new SizeRange(size.min(), size.max() * 4));
            case "bytes_to_string" -> new Call(cost, new SizeRange(size.min() / 4, size.max()));
            case "strings_quote" -> new Call(cost, new SizeRange(size.min() + 2, size.max() * 2 + 2));
            default -> null;
        };
    }

    private static @Nullable Call binary(String overload, Argument left, Argument right) {
        SizeRange sum = left.size().plus(right.size());
        return switch (overload) {
            case "in_list" -> new Call(right.size().cost(1), null);
            case "add_list" -> new Call(1, sum);
            case "add_string", "add_bytes" -> new Call(sum.cost(CallCosts.CHARACTER), sum);
            case "equals",
                    "not_equals",
                    "less_string",
                    "less_equals_string",
                    "greater_string",
                    "greater_equals_string",
                    "less_bytes",
                    "less_equals_bytes",
                    "greater_bytes",
                    "greater_equals_bytes" -> {
                double shorter = Math.min(left.size().max(), right.size().max());
                yield new Call(SizeRange.of(shorter).cost(CallCosts.CHARACTER), null);
            }
            default -> null;
        };
    }
}
