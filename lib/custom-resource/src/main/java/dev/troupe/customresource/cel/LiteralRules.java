package dev.troupe.customresource.cel;

import com.google.re2j.PatternSyntaxException;
import dev.cel.common.CelAbstractSyntaxTree;
import dev.cel.common.CelIssue;
import dev.cel.common.CelSource;
import dev.cel.common.CelSourceLocation;
import dev.cel.common.CelValidationException;
import dev.cel.common.ast.CelConstant;
import dev.cel.common.ast.CelExpr;
import dev.cel.common.ast.CelExpr.CelCall;
import dev.cel.common.ast.CelExpr.ExprKind.Kind;
import dev.cel.common.types.CelKind;
import dev.cel.common.types.CelType;
import dev.cel.common.types.CelTypes;
import dev.cel.common.types.ListType;
import dev.cel.common.types.OptionalType;
import dev.cel.common.types.SimpleType;
import dev.troupe.expression.SafeRegex;
import dev.troupe.expression.format.DurationTexts;
import java.time.DateTimeException;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Finds errors in the values that a rule itself contains: regular expressions, durations and times with a wrong syntax,
 * and lists of different types. The compiler of the library does not look into them.
 */
final class LiteralRules {
    private static final Set<CelKind> UNORDERED = EnumSet.of(CelKind.LIST, CelKind.MAP, CelKind.STRUCT);
    private static final Set<CelKind> NOT_ADDABLE =
            EnumSet.of(CelKind.STRING, CelKind.BYTES, CelKind.BOOL, CelKind.TIMESTAMP);

    private final CelAbstractSyntaxTree rule;
    private final List<CelIssue> issues = new ArrayList<>();

    private LiteralRules(CelAbstractSyntaxTree rule) {
        this.rule = rule;
    }

    /** @throws CelValidationException if there are errors */
    static void check(CelAbstractSyntaxTree rule) throws CelValidationException {
        LiteralRules rules = new LiteralRules(rule);
        rules.expression(rule.getExpr(), false);
        if (!rules.issues.isEmpty()) {
            throw new CelValidationException(rule.getSource(), rules.issues);
        }
    }

    /** @param mixed whether a list may have elements of different types, as the arguments of a format */
    private void expression(CelExpr expression, boolean mixed) {
        switch (expression.getKind()) {
            case SELECT -> expression(expression.select().operand(), false);
            case CALL -> {
                CelCall call = expression.call();
                call(call);
                elements(expression, call);
                call.target().ifPresent(target -> expression(target, false));
                call.args()
                        .forEach(
                                argument -> expression(argument, call.function().equals("format")));
            }
            case LIST -> {
                if (!mixed) {
                    sameTypes(expression.list().elements());
                }
                expression.list().elements().forEach(element -> expression(element, mixed));
            }
            case MAP -> {
                if (!mixed) {
                    sameTypes(expression.map().entries().stream()
                            .map(CelExpr.CelMap.Entry::key)
                            .toList());
                    sameTypes(expression.map().entries().stream()
                            .map(CelExpr.CelMap.Entry::value)
                            .toList());
                }
                expression.map().entries().forEach(entry -> expression(entry.value(), mixed));
            }
            case COMPREHENSION -> {
                CelExpr.CelComprehension loop = expression.comprehension();
                Stream.of(loop.iterRange(), loop.accuInit(), loop.loopCondition(), loop.loopStep(), loop.result())
                        .forEach(part -> expression(part, false));
            }
            case CONSTANT, IDENT, STRUCT, NOT_SET -> {}
        }
    }

    private void sameTypes(List<CelExpr> elements) {
        CelType expected = SimpleType.DYN;
        for (CelExpr element : elements) {
            CelType type = type(element);
            if (type instanceof OptionalType optional) {
                type = optional.parameters().getFirst();
            }
            if (expected.kind() == CelKind.DYN) {
                expected = type;
            } else if (type.kind() != CelKind.DYN
                    && type.kind() != CelKind.NULL_TYPE
                    && type.kind() != expected.kind()) {
                report(element, "expected type '" + expected.name() + "' but found '" + type.name() + "'");
                return;
            }
        }
    }

    private CelType type(CelExpr expression) {
        return rule.getType(expression.id()).orElse(SimpleType.DYN);
    }

    /** Functions of lists that need elements with an order, or numbers. */
    private void elements(CelExpr expression, CelCall call) {
        CelType list = call.target().map(this::type).orElse(SimpleType.DYN);
        CelKind kind = list instanceof ListType known && known.hasElemType()
                ? known.elemType().kind()
                : CelKind.DYN;
        boolean good = switch (call.function()) {
            case "sum" -> !UNORDERED.contains(kind) && !NOT_ADDABLE.contains(kind);
            case "min", "max", "isSorted" -> !UNORDERED.contains(kind);
            default -> true;
        };
        if (!good) {
            report(
                    expression,
                    "found no matching overload for '" + call.function() + "' applied to '" + CelTypes.format(list)
                            + ".()'");
        }
    }

    private void call(CelCall call) {
        if (call.args().isEmpty()) {
            return;
        }
        CelExpr argument = call.args().getFirst();
        if (argument.getKind() != Kind.CONSTANT || argument.constant().getKind() != CelConstant.Kind.STRING_VALUE) {
            return;
        }
        String text = argument.constant().stringValue();
        boolean member = call.target().isPresent();
        if (member && Set.of("matches", "find", "findAll").contains(call.function())) {
            regex(argument, call.function(), text);
        }
        boolean good = switch (call.function()) {
            case "duration" -> member || DurationTexts.isGo(text);
            case "timestamp" -> member || isTime(text);
            default -> true;
        };
        if (!good) {
            report(argument, "invalid " + call.function() + " argument");
        }
    }

    private void regex(CelExpr argument, String function, String text) {
        try {
            SafeRegex.compile(text);
        } catch (PatternSyntaxException e) {
            String cause = e.getDescription().startsWith(SafeRegex.REFUSED) ? ": " + e.getDescription() : "";
            report(argument, "invalid " + function + " argument" + cause);
        }
    }

    private static boolean isTime(String text) {
        try {
            OffsetDateTime.parse(text);
            return true;
        } catch (DateTimeException e) {
            return false;
        }
    }

    private void report(CelExpr expression, String message) {
        CelSource source = rule.getSource();
        Integer offset = source.getPositionsMap().get(expression.id());
        CelSourceLocation place = offset == null
                ? CelSourceLocation.NONE
                : source.getOffsetLocation(offset).orElse(CelSourceLocation.NONE);
        issues.add(CelIssue.formatError(expression.id(), place, message));
    }
}
