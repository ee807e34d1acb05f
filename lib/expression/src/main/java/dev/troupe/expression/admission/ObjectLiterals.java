package dev.troupe.expression.admission;

import dev.cel.common.CelAbstractSyntaxTree;
import dev.cel.common.CelMutableAst;
import dev.cel.common.ast.CelConstant;
import dev.cel.common.ast.CelExpr.ExprKind.Kind;
import dev.cel.common.ast.CelMutableExpr;
import dev.cel.common.ast.CelMutableExpr.CelMutableCall;
import dev.cel.common.ast.CelMutableExpr.CelMutableMap;
import dev.cel.common.ast.CelMutableExpr.CelMutableStruct;
import dev.cel.common.navigation.CelNavigableMutableAst;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * Lets expressions create objects, as {@code Object{spec: Object.spec{replicas: 3}}} and {@code JSONPatch{op: "add"}}.
 * They become maps before the compiler checks types, because the types of the objects' fields are not known then.
 */
final class ObjectLiterals {
    private static final String OBJECT = "Object";
    private static final String PATCH = "JSONPatch";
    private static final Set<String> PATCH_FIELDS = Set.of("op", "path", "from", "value");

    private long nextId;

    private ObjectLiterals(long nextId) {
        this.nextId = nextId;
    }

    /** @throws ExpressionException if an object has the name of another field's type */
    static CelAbstractSyntaxTree asMaps(CelAbstractSyntaxTree parsed) {
        CelMutableAst tree = CelMutableAst.fromCelAst(parsed);
        // The ids must stay small, because each run of the expression has an array with a place for each.
        long highestId = CelNavigableMutableAst.fromAst(tree).getRoot().maxId();
        new ObjectLiterals(highestId + 1).convert(tree.expr());

        return tree.toParsedAst();
    }

    private void convert(CelMutableExpr node) {
        switch (node.getKind()) {
            case SELECT -> convert(node.select().operand());
            case CALL -> {
                node.call().target().ifPresent(this::convert);
                node.call().args().forEach(this::convert);
            }
            case LIST -> node.list().elements().forEach(this::convert);
            case MAP ->
                node.map().entries().forEach(entry -> {
                    convert(entry.key());
                    convert(entry.value());
                });
            case COMPREHENSION -> {
                convert(node.comprehension().iterRange());
                convert(node.comprehension().accuInit());
                convert(node.comprehension().loopCondition());
                convert(node.comprehension().loopStep());
                convert(node.comprehension().result());
            }
            case STRUCT -> struct(node);
            case CONSTANT, IDENT, NOT_SET -> {}
        }
    }

    private void struct(CelMutableExpr node) {
        CelMutableStruct struct = node.struct();
        String name = struct.messageName();
        boolean isObject = name.equals(OBJECT) || name.startsWith(OBJECT + '.');
        if (!isObject && !name.equals(PATCH)) {
            return; // the compiler knows it or refuses it
        }
        List<CelMutableMap.Entry> entries = new ArrayList<>();
        for (CelMutableStruct.Entry field : struct.entries()) {
            if (isObject) {
                checkName(name + '.' + field.fieldKey(), field.value());
            } else if (!PATCH_FIELDS.contains(field.fieldKey())) {
                throw new ExpressionException("compilation failed: undefined field '" + field.fieldKey() + "'");
            }
            convert(field.value());
            CelMutableExpr key = CelMutableExpr.ofConstant(nextId++, CelConstant.ofValue(plain(field.fieldKey())));
            entries.add(CelMutableMap.Entry.create(nextId++, key, field.value(), field.optionalEntry()));
        }
        CelMutableExpr map = CelMutableExpr.ofMap(nextId++, CelMutableMap.create(entries));
        // As a value of any type, it fits beside other objects in lists and conditions.
        node.setCall(CelMutableCall.create("dyn", map));
    }

    /** The type of an object is the path of its field: {@code Object.spec.template}. */
    private static void checkName(String path, CelMutableExpr value) {
        if (value.getKind() == Kind.STRUCT && !value.struct().messageName().equals(path)) {
            throw new ExpressionException("type mismatch: unexpected type name \""
                    + value.struct().messageName() + "\", expected \"" + path
                    + "\", which matches field name path from root Object type");
        }
        if (value.getKind() == Kind.LIST) {
            value.list().elements().forEach(element -> checkName(path, element));
        }
    }

    /** Reserved words are written as {@code __namespace__}. */
    private static String plain(String field) {
        boolean isEscaped = field.length() > 4 && field.startsWith("__") && field.endsWith("__");
        return isEscaped ? field.substring(2, field.length() - 2) : field;
    }
}
