package dev.troupe.expression;

import static dev.troupe.expression.ValueType.STRING;

import dev.cel.common.types.ListType;
import dev.cel.common.types.OptionalType;
import dev.cel.common.types.SimpleType;
import java.util.List;
import java.util.Optional;

/** {@code format.named}, one function for each format as {@code format.dns1123Label}, and {@code validate}. */
final class FormatFunctions {
    private static final ValueType<NamedFormat> FORMAT = ValueType.of("kubernetes.NamedFormat", NamedFormat.class);

    private FormatFunctions() {}

    static FunctionLibrary library() {
        FunctionLibrary library = new FunctionLibrary()
                .global("format.named", OptionalType.create(FORMAT.cel()), STRING, NamedFormat::find)
                .member(
                        "validate",
                        OptionalType.create(ListType.create(SimpleType.STRING)),
                        FORMAT,
                        STRING,
                        FormatFunctions::validate);
        for (NamedFormat format : NamedFormat.values()) {
            library.global("format." + format.text(), FORMAT.cel(), _ -> format);
        }
        return library;
    }

    private static Optional<List<String>> validate(NamedFormat format, String text) {
        List<String> errors = format.check(text);
        return errors.isEmpty() ? Optional.empty() : Optional.of(errors);
    }
}
