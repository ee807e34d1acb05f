package dev.troupe.expression;

import static dev.troupe.expression.ValueType.BOOL;
import static dev.troupe.expression.ValueType.STRING;

import dev.cel.common.types.SimpleType;

/** {@code semver}, {@code isSemver}, and comparisons of versions. */
final class SemverFunctions {
    private static final ValueType<Semver> SEMVER = ValueType.of("kubernetes.Semver", Semver.class);

    private SemverFunctions() {}

    static FunctionLibrary library() {
        return new FunctionLibrary()
                .global("semver", SEMVER.cel(), STRING, Semver::parse)
                .global("semver", SEMVER.cel(), STRING, BOOL, SemverFunctions::parse)
                .global("isSemver", SimpleType.BOOL, STRING, Parsing.succeeds(Semver::parse))
                .global(
                        "isSemver",
                        SimpleType.BOOL,
                        STRING,
                        BOOL,
                        (text, normalize) -> Parsing.<String>succeeds(each -> parse(each, normalize))
                                .apply(text))
                .member("major", SimpleType.INT, SEMVER, Semver::major)
                .member("minor", SimpleType.INT, SEMVER, Semver::minor)
                .member("patch", SimpleType.INT, SEMVER, Semver::patch)
                .member("isGreaterThan", SimpleType.BOOL, SEMVER, SEMVER, (a, b) -> a.compareTo(b) > 0)
                .member("isLessThan", SimpleType.BOOL, SEMVER, SEMVER, (a, b) -> a.compareTo(b) < 0)
                .member("compareTo", SimpleType.INT, SEMVER, SEMVER, (a, b) -> (long) a.compareTo(b));
    }

    private static Semver parse(String text, boolean normalize) {
        return normalize ? Semver.parseLenient(text) : Semver.parse(text);
    }
}
