package dev.troupe.expression;

import static dev.troupe.expression.ValueType.LIST;
import static dev.troupe.expression.ValueType.STRING;

import dev.cel.common.types.SimpleType;

/** {@code format} of strings, and {@code jsonpatch.escapeKey}. */
final class TextFunctions {
    private TextFunctions() {}

    static FunctionLibrary library() {
        return new FunctionLibrary()
                .member("format", SimpleType.STRING, STRING, LIST, TextFormat::format)
                .global(
                        "jsonpatch.escapeKey",
                        SimpleType.STRING,
                        STRING,
                        key -> key.replace("~", "~0").replace("/", "~1"));
    }
}
