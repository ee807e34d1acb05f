package dev.troupe.expression;

import static dev.troupe.expression.ValueType.INT;
import static dev.troupe.expression.ValueType.STRING;

import com.google.re2j.Matcher;
import dev.cel.common.types.ListType;
import dev.cel.common.types.SimpleType;
import dev.cel.runtime.CelFunctionBinding;
import dev.cel.runtime.CelRuntimeBuilder;
import dev.cel.runtime.CelStandardFunctions;
import java.util.ArrayList;
import java.util.List;

/** {@code find} and {@code findAll}. RE2 needs time in proportion to the text for every pattern. */
final class RegexFunctions {
    private RegexFunctions() {}

    static FunctionLibrary library() {
        ListType strings = ListType.create(SimpleType.STRING);
        return new FunctionLibrary()
                .member("find", SimpleType.STRING, STRING, STRING, RegexFunctions::find)
                .member("findAll", strings, STRING, STRING, (text, regex) -> findAll(text, regex, -1))
                .member(
                        "findAll",
                        strings,
                        List.of(STRING, STRING, INT),
                        arguments -> findAll((String) arguments[0], (String) arguments[1], (Long) arguments[2]));
    }

    /** The library's own {@code matches} compiles any pattern. */
    static void replaceMatches(CelRuntimeBuilder runtime) {
        runtime.setStandardEnvironmentEnabled(false)
                .setStandardFunctions(CelStandardFunctions.newBuilder()
                        .excludeFunctions(CelStandardFunctions.StandardFunction.MATCHES)
                        .build())
                .addFunctionBindings(
                        CelFunctionBinding.from("matches", String.class, String.class, PatternCache::matches),
                        CelFunctionBinding.from("matches_string", String.class, String.class, PatternCache::matches));
    }

    private static String find(String text, String regex) {
        Matcher matcher = PatternCache.pattern(regex).matcher(text);
        return matcher.find() ? matcher.group() : "";
    }

    /** @param limit the maximum number of matches; no limit if it is negative */
    private static List<String> findAll(String text, String regex, long limit) {
        Matcher matcher = PatternCache.pattern(regex).matcher(text);
        List<String> found = new ArrayList<>();
        while ((limit < 0 || found.size() < limit) && matcher.find()) {
            found.add(matcher.group());
        }
        return found;
    }
}
