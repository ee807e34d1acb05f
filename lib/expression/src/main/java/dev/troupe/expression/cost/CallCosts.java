package dev.troupe.expression.cost;

import dev.cel.common.types.CelKind;
import dev.cel.common.types.CelType;
import dev.cel.common.types.ListType;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The costs of Kubernetes' functions in rules, and the sizes of their results. */
public final class CallCosts {
    /** The cost of a text's character when a function reads the text once. */
    static final double CHARACTER = 0.1;

    /** The cost of a character of a regular expression. */
    static final double REGEX_CHARACTER = 0.25;

    /** The cost of a question to the authorizer. */
    private static final int AUTHORIZATION = 350_000;

    private static final int LONGEST_NAME_REGEX = 128;
    private static final int LONGEST_ADDRESS = 16;

    private CallCosts() {}

    /** What is known about an argument. */
    public interface Argument {
        SizeRange size();

        CelType type();

        /** The size of the elements if it is a list of texts. */
        SizeRange elementSize();

        /** The value of an integer, negative if it is unknown. */
        long literal();

        private boolean isText() {
            return type().kind() == CelKind.STRING;
        }
    }

    /** @param size the size of the result, or null if it follows from the type */
    public record Call(double cost, @Nullable SizeRange size) {
        private static Call of(double cost) {
            return new Call(cost, null);
        }
    }

    /**
     * The cost of a call.
     *
     * @param target what a member function is called on; null for others
     * @return the cost, or null if the function is not one of those that Kubernetes adds
     */
    public static @Nullable Call of(String function, @Nullable Argument target, List<Argument> arguments) {
        Argument first = arguments.isEmpty() ? null : arguments.getFirst();
        return switch (function) {
            case "isSorted", "sum", "max", "min", "indexOf", "lastIndexOf" -> target == null ? null : traversal(target);
            case "url", "jsonpatch.escapeKey" ->
                first == null ? null : new Call(first.size().cost(CHARACTER), first.size());
            case "lowerAscii", "upperAscii", "substring", "trim" ->
                target == null ? null : new Call(target.size().cost(CHARACTER), target.size());
            case "replace" -> target == null || arguments.size() < 2 ? null : replace(target, arguments);
            case "split" -> target == null ? null : split(target, arguments);
            case "join" -> target == null ? null : join(target, first);
            case "find", "findAll" -> target == null || first == null ? null : find(target, first);
            case "cidr", "isIP", "isCIDR", "quantity", "isQuantity", "semver", "isSemver" ->
                first == null ? null : Call.of(first.size().cost(CHARACTER));
            case "check" -> Call.of(AUTHORIZATION);
            case "ip" -> Call.of(first == null ? 1 : first.size().cost(CHARACTER));
            case "ip.isCanonical" -> first == null ? null : Call.of(first.size().cost(2 * CHARACTER));
            case "containsIP", "containsCIDR" -> first == null ? null : contains(function, first);
            case "validate" ->
                first == null
                        ? null
                        : Call.of(
                                SizeRange.of(first.size().cost(CHARACTER)).cost(LONGEST_NAME_REGEX * REGEX_CHARACTER));
            case "masked",
                    "prefixLength",
                    "family",
                    "isUnspecified",
                    "isLoopback",
                    "isLinkLocalMulticast",
                    "isLinkLocalUnicast",
                    "isGlobalUnicast",
                    "format.named",
                    "sign",
                    "asInteger",
                    "isInteger",
                    "asApproximateFloat",
                    "isGreaterThan",
                    "isLessThan",
                    "compareTo",
                    "add",
                    "sub",
                    "major",
                    "minor",
                    "patch",
                    "getScheme",
                    "getHostname",
                    "getHost",
                    "getPort",
                    "getEscapedPath",
                    "getQuery" -> Call.of(1);
            default -> null;
        };
    }

    private static Call traversal(Argument target) {
        if (!(target.type() instanceof ListType list)) {
            return Call.of(target.size().cost(CHARACTER));
        }
        CelKind kind = list.hasElemType() ? list.elemType().kind() : CelKind.DYN;
        boolean texts = kind == CelKind.STRING || kind == CelKind.BYTES;
        double each = 1 + (texts ? target.elementSize().cost(CHARACTER) : 0);
        return Call.of(Math.min(SizeRange.LIMIT, target.size().max() * each));
    }

    private static Call replace(Argument target, List<Argument> arguments) {
        SizeRange size = target.size();
        SizeRange old = arguments.get(0).size();
        SizeRange replacement = arguments.get(1).size();
        double count;
        double kept = 0;
        if (old.min() == 0) {
            // An empty text is found around each character.
            count = size.max() + 1;
            kept = size.max();
        } else if (replacement.max() <= old.min()) {
            count = 0;
            kept = size.max();
        } else {
            count = Math.ceil(size.max() / old.min());
        }
        return new Call(size.cost(2 * CHARACTER), new SizeRange(0, count * replacement.max() + kept));
    }

    private static Call split(Argument target, List<Argument> arguments) {
        boolean limited = arguments.size() > 1 && arguments.get(1).literal() >= 0;
        double parts = limited ? arguments.get(1).literal() : target.size().max();
        return new Call(target.size().cost(2 * CHARACTER), new SizeRange(0, parts));
    }

    private static Call join(Argument target, @Nullable Argument separator) {
        SizeRange size = target.size().times(target.elementSize());
        if (separator != null) {
            SizeRange gaps = new SizeRange(
                    Math.max(0, target.size().min() - 1),
                    Math.max(0, target.size().max() - 1));
            size = size.plus(separator.size().times(gaps));
        }
        return new Call(size.cost(CHARACTER), size);
    }

    private static Call find(Argument target, Argument regex) {
        double cost = regexCost(target.size(), regex.size());
        return new Call(cost, new SizeRange(0, target.size().max()));
    }

    /** The cost of searching a text. Even an empty text costs something if the expression is long. */
    static double regexCost(SizeRange text, SizeRange regex) {
        double traversal = text.plus(SizeRange.of(1)).cost(CHARACTER);
        return Math.min(SizeRange.LIMIT, traversal * regex.cost(REGEX_CHARACTER));
    }

    private static Call contains(String function, Argument other) {
        double cost = SizeRange.of(2 * LONGEST_ADDRESS).cost(CHARACTER);
        if (function.equals("containsCIDR")) {
            cost += SizeRange.of(LONGEST_ADDRESS).cost(CHARACTER) + 1;
        }
        return Call.of(cost + (other.isText() ? other.size().cost(CHARACTER) : 0));
    }
}
