package dev.troupe.expression.admission;

import dev.cel.common.types.CelKind;
import dev.cel.common.types.CelType;
import dev.cel.common.types.CelTypes;

/** What an expression must evaluate to. */
public enum ResultType {
    ANY(""),
    BOOL("bool"),
    STRING("string"),
    STRING_OR_NULL("one of [string null_type]"),
    /** {@code Object{…}}: the fields to set in an object. */
    OBJECT("Object"),
    /** A list of {@code JSONPatch{…}}. */
    JSON_PATCH("list(JSONPatch)");

    private final String words;

    ResultType(String words) {
        this.words = words;
    }

    /** Whether expressions may contain objects and patches. */
    boolean hasPatches() {
        return this == OBJECT || this == JSON_PATCH;
    }

    /** @throws ExpressionException if the type is another one */
    void check(CelType type) {
        CelKind kind = type.kind();
        boolean fits = switch (this) {
            case ANY -> true;
            case BOOL -> kind == CelKind.BOOL;
            case STRING -> kind == CelKind.STRING;
            case STRING_OR_NULL -> kind == CelKind.STRING || kind == CelKind.NULL_TYPE;
            // The compiler sees objects as values of any type.
            case OBJECT -> kind == CelKind.DYN;
            case JSON_PATCH -> kind == CelKind.LIST;
        };
        if (!fits) {
            throw new ExpressionException("must evaluate to " + words + " but got " + CelTypes.format(type));
        }
    }
}
