package dev.troupe.customresource.cel;

import dev.cel.common.CelAbstractSyntaxTree;
import dev.cel.common.ast.CelConstant;
import dev.cel.common.ast.CelExpr;
import dev.cel.common.ast.CelExpr.CelCall;
import dev.cel.common.ast.CelExpr.CelComprehension;
import dev.cel.common.ast.CelExpr.CelMap;
import dev.cel.common.ast.CelExpr.CelSelect;
import dev.cel.common.ast.CelExpr.ExprKind.Kind;
import dev.cel.common.ast.CelReference;
import dev.cel.common.types.CelKind;
import dev.cel.common.types.CelType;
import dev.cel.common.types.ListType;
import dev.cel.common.types.OptionalType;
import dev.cel.common.types.SimpleType;
import dev.troupe.expression.cost.CallCosts;
import dev.troupe.expression.cost.SizeRange;
import dev.troupe.expression.cost.StandardCosts;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Estimates what a rule costs at most for the largest value that its schema allows, in the units and by the rules of
 * Kubernetes: reading a variable or a field costs 1, and a loop costs its body for each element.
 */
final class RuleCost {
    private static final int NEW_LIST = 10;
    private static final int NEW_MAP = 30;
    private static final int NEW_OBJECT = 40;

    private final CelAbstractSyntaxTree rule;
    private final RuleType self;
    private final Map<Long, Origin> origins = new HashMap<>();
    private final Map<Long, SizeRange> sizes = new HashMap<>();
    private final Map<Long, Entries> entries = new HashMap<>();
    private final Map<String, Deque<Local>> locals = new HashMap<>();

    private RuleCost(CelAbstractSyntaxTree rule, RuleType self) {
        this.rule = rule;
        this.self = self;
    }

    /** Where in the schema a value comes from. */
    private record Origin(@Nullable RuleType type, double maxSize) {
        private static final Origin MAP_KEY = new Origin(null, 0);

        private static @Nullable Origin of(@Nullable RuleType type) {
            return type == null ? null : new Origin(type, type.maxElements());
        }
    }

    /** The sizes of keys and values in a list or map that the rule itself writes. */
    private record Entries(SizeRange key, SizeRange value) {
        private @Nullable Entries or(@Nullable Entries other) {
            return other == null ? null : new Entries(key.or(other.key), value.or(other.value));
        }
    }

    /** What the schema says about an argument. */
    private record Estimated(SizeRange size, CelType type, SizeRange elementSize, long literal)
            implements CallCosts.Argument {}

    /** A variable of a loop. */
    private record Local(
            @Nullable Origin origin,
            @Nullable SizeRange size,
            @Nullable Entries entries) {}

    /** @param self the type of the variable {@code self} */
    static double of(CelAbstractSyntaxTree rule, RuleType self) {
        return new RuleCost(rule, self).cost(rule.getExpr());
    }

    private double cost(CelExpr expression) {
        return switch (expression.getKind()) {
            case IDENT -> variable(expression);
            case SELECT -> select(expression, expression.select());
            case CALL -> call(expression, expression.call());
            case LIST -> list(expression);
            case MAP -> map(expression);
            case STRUCT ->
                NEW_OBJECT
                        + expression.struct().entries().stream()
                                .mapToDouble(entry -> cost(entry.value()))
                                .sum();
            case COMPREHENSION -> loop(expression, expression.comprehension());
            case CONSTANT, NOT_SET -> 0;
        };
    }

    private double list(CelExpr expression) {
        double cost = NEW_LIST;
        List<CelExpr> elements = expression.list().elements();
        for (CelExpr element : elements) {
            cost += cost(element);
        }
        entries.put(expression.id(), new Entries(SizeRange.of(1), union(elements)));
        return cost;
    }

    private double map(CelExpr expression) {
        double cost = NEW_MAP;
        List<CelExpr> keys = new ArrayList<>();
        List<CelExpr> values = new ArrayList<>();
        for (CelMap.Entry entry : expression.map().entries()) {
            cost += cost(entry.key()) + cost(entry.value());
            keys.add(entry.key());
            values.add(entry.value());
        }
        entries.put(expression.id(), new Entries(union(keys), union(values)));
        return cost;
    }

    private SizeRange union(List<CelExpr> expressions) {
        return expressions.stream().map(this::sizeOf).reduce(SizeRange::or).orElse(SizeRange.of(0));
    }

    private double variable(CelExpr expression) {
        Local local = local(expression.ident().name());
        remember(expression, local == null ? Origin.of(self) : local.origin);
        return 1;
    }

    private @Nullable Local local(String name) {
        Deque<Local> stack = locals.get(name);
        return stack == null ? null : stack.peek();
    }

    private void remember(CelExpr expression, @Nullable Origin origin) {
        if (origin != null) {
            origins.put(expression.id(), origin);
        }
    }

    private double select(CelExpr expression, CelSelect select) {
        double cost = cost(select.operand());
        if (select.testOnly()) {
            return cost;
        }
        Origin parent = origins.get(select.operand().id());
        if (parent != null && parent.type != null) {
            remember(expression, Origin.of(parent.type.field(select.field())));
        }
        CelKind kind = type(select.operand()).kind();
        boolean counts = kind == CelKind.MAP || kind == CelKind.STRUCT || kind == CelKind.TYPE_PARAM;
        return cost + (counts ? 1 : 0);
    }

    private double call(CelExpr expression, CelCall call) {
        double cost = call.target().map(this::cost).orElse(0.0);
        double[] costs = call.args().stream().mapToDouble(this::cost).toArray();
        if (call.function().equals("dyn")) {
            SizeRange size = size(call.args().getFirst());
            if (size != null) {
                sizes.put(expression.id(), size);
            }
            remember(expression, entries(call.args().getFirst()));
            return 1 + costs[0];
        }
        double dearest = 0;
        SizeRange size = null;
        for (String overload : overloads(expression)) {
            CallCosts.Call estimate = call(call, overload, costs);
            dearest = Math.max(dearest, estimate.cost());
            if (estimate.size() != null) {
                size = size == null ? estimate.size() : size.or(estimate.size());
            }
            switch (overload) {
                case "index_list", "index_map" -> {
                    CelExpr list = call.args().getFirst();
                    Origin origin = origins.get(list.id());
                    remember(
                            expression,
                            Origin.of(origin == null || origin.type == null ? null : origin.type.element()));
                    Entries known = entries(list);
                    size = known == null ? size : known.value;
                }
                case "conditional" ->
                    rememberBoth(expression, call.args().get(1), call.args().get(2));
                case "add_list" ->
                    rememberBoth(expression, call.args().get(0), call.args().get(1));
                default -> {}
            }
        }
        if (size != null) {
            sizes.put(expression.id(), size);
        }
        return Math.min(SizeRange.LIMIT, cost + dearest);
    }

    private void rememberBoth(CelExpr expression, CelExpr left, CelExpr right) {
        Entries first = entries(left);
        remember(expression, first == null ? null : first.or(entries(right)));
    }

    private void remember(CelExpr expression, @Nullable Entries known) {
        if (known != null) {
            entries.put(expression.id(), known);
        }
    }

    private @Nullable Entries entries(CelExpr expression) {
        Entries known = entries.get(expression.id());
        if (known == null && expression.getKind() == Kind.IDENT) {
            Local local = local(expression.ident().name());
            return local == null ? null : local.entries;
        }
        return known;
    }

    private List<String> overloads(CelExpr expression) {
        return rule.getReference(expression.id())
                .map(CelReference::overloadIds)
                .map(List::copyOf)
                .orElse(List.of());
    }

    private CallCosts.Call call(CelCall call, String overload, double[] costs) {
        double arguments = 0;
        for (double cost : costs) {
            arguments += cost;
        }
        if (overload.equals("conditional")) {
            SizeRange size = sizeOf(call.args().get(1)).or(sizeOf(call.args().get(2)));
            return new CallCosts.Call(costs[0] + Math.max(costs[1], costs[2]), size);
        }
        if (overload.equals("logical_and") || overload.equals("logical_or")) {
            return new CallCosts.Call(arguments, null);
        }
        List<CallCosts.Argument> known =
                call.args().stream().map(this::argument).toList();
        CallCosts.Argument target = call.target().map(this::argument).orElse(null);
        CallCosts.Call special = CallCosts.of(call.function(), target, known);
        CallCosts.Call estimate = special == null ? StandardCosts.of(overload, target, known) : special;
        return new CallCosts.Call(Math.min(SizeRange.LIMIT, estimate.cost() + arguments), estimate.size());
    }

    private CallCosts.Argument argument(CelExpr expression) {
        Origin origin = origins.get(expression.id());
        RuleType element = origin == null || origin.type == null ? null : origin.type.element();
        Entries written = entries(expression);
        SizeRange elements = written == null ? SizeRange.UNKNOWN : written.value;
        if (element != null) {
            elements = new SizeRange(0, element.maxElements());
        }
        boolean number = expression.getKind() == Kind.CONSTANT
                && expression.constant().getKind() == CelConstant.Kind.INT64_VALUE;
        long literal = number ? expression.constant().int64Value() : -1;
        return new Estimated(sizeOf(expression), type(expression), elements, literal);
    }

    private double loop(CelExpr expression, CelComprehension loop) {
        double cost = cost(loop.iterRange()) + cost(loop.accuInit());
        CelExpr start = loop.accuInit();
        push(loop.accuVar(), new Local(origins.get(start.id()), size(start), entries(start)));
        List<String> variables = pushElements(loop);
        double step = cost(loop.loopCondition()) + cost(loop.loopStep());
        variables.forEach(this::pop);
        cost += cost(loop.result());
        pop(loop.accuVar());
        SizeRange count = sizeOf(loop.iterRange());
        if (start.getKind() == Kind.LIST || start.getKind() == Kind.MAP) {
            sizes.put(expression.id(), count);
            remember(expression, entries(loop.loopStep()));
        } else if (start.getKind() == Kind.CONSTANT) {
            sizes.put(expression.id(), sizeOf(start));
        }
        return Math.min(SizeRange.LIMIT, cost + count.max() * step);
    }

    /** Declares the variables of a loop for its elements: one, or two for index and element, or key and value. */
    private List<String> pushElements(CelComprehension loop) {
        Origin range = origins.get(loop.iterRange().id());
        RuleType type = range == null ? null : range.type;
        Entries written = entries(loop.iterRange());
        boolean list = type(loop.iterRange()) instanceof ListType;
        Local element = new Local(
                Origin.of(type == null ? null : type.element()), written == null ? null : written.value, null);
        Local key = new Local(list || type == null ? null : Origin.MAP_KEY, written == null ? null : written.key, null);
        if (loop.iterVar2().isEmpty()) {
            push(loop.iterVar(), list ? element : key);
            return List.of(loop.iterVar());
        }
        push(loop.iterVar(), key);
        push(loop.iterVar2(), element);
        return List.of(loop.iterVar(), loop.iterVar2());
    }

    private void push(String name, Local local) {
        locals.computeIfAbsent(name, _ -> new ArrayDeque<>()).push(local);
    }

    private void pop(String name) {
        Deque<Local> stack = locals.get(name);
        if (stack != null) {
            stack.pop();
        }
    }

    private SizeRange sizeOf(CelExpr expression) {
        SizeRange size = size(expression);
        return size == null ? SizeRange.UNKNOWN : size;
    }

    private @Nullable SizeRange size(CelExpr expression) {
        SizeRange known = sizes.get(expression.id());
        if (known == null) {
            known = literalSize(expression);
        }
        Origin origin = origins.get(expression.id());
        if (known == null && origin != null) {
            known = new SizeRange(0, origin.maxSize);
        }
        if (known == null && isScalar(type(expression))) {
            known = SizeRange.of(1);
        }
        if (known == null && expression.getKind() == Kind.IDENT) {
            Local local = local(expression.ident().name());
            known = local == null ? null : local.size;
        }
        return known;
    }

    private static @Nullable SizeRange literalSize(CelExpr expression) {
        return switch (expression.getKind()) {
            case CONSTANT -> {
                CelConstant constant = expression.constant();
                yield SizeRange.of(
                        switch (constant.getKind()) {
                            case STRING_VALUE ->
                                constant.stringValue()
                                        .codePointCount(
                                                0, constant.stringValue().length());
                            case BYTES_VALUE -> constant.bytesValue().size();
                            default -> 1;
                        });
            }
            case LIST -> SizeRange.of(expression.list().elements().size());
            case MAP -> SizeRange.of(expression.map().entries().size());
            case IDENT, SELECT, CALL, STRUCT, COMPREHENSION, NOT_SET -> null;
        };
    }

    private CelType type(CelExpr expression) {
        Optional<CelType> type = rule.getType(expression.id());
        return type.orElse(SimpleType.DYN);
    }

    private static boolean isScalar(CelType type) {
        return switch (type.kind()) {
            case BOOL, DOUBLE, DURATION, INT, TIMESTAMP, UINT -> true;
            default ->
                type instanceof OptionalType optional
                        && isScalar(optional.parameters().getFirst());
        };
    }
}
