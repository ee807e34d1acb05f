package dev.troupe.expression;

import com.google.common.collect.ImmutableList;
import dev.cel.bundle.CelBuilder;
import dev.cel.bundle.CelFactory;
import dev.cel.common.CelOptions;
import dev.cel.extensions.CelExtensions;
import dev.cel.extensions.CelStringExtensions;
import dev.cel.parser.CelStandardMacro;
import java.util.EnumSet;

/**
 * The functions that Kubernetes adds to CEL's standard ones.
 *
 * @see <a href="https://kubernetes.io/docs/reference/using-api/cel/">Common Expression Language in Kubernetes</a>
 */
public final class KubernetesFunctions {
    /** In the order of Kubernetes' documentation. */
    private static final ImmutableList<FunctionLibrary> LIBRARIES = ImmutableList.of(
            ListFunctions.library(),
            RegexFunctions.library(),
            UrlFunctions.library(),
            AddressFunctions.library(),
            FormatFunctions.library(),
            QuantityFunctions.library(),
            SemverFunctions.library(),
            TextFunctions.library());

    /** Without {@code format}, which {@link TextFunctions} has with Kubernetes' results. */
    private static final CelStringExtensions STRINGS =
            CelExtensions.strings(EnumSet.complementOf(EnumSet.of(CelStringExtensions.Function.FORMAT)));

    private KubernetesFunctions() {}

    /**
     * The value of {@code semver(text)}.
     *
     * @throws IllegalArgumentException if it is no semantic version
     */
    public static Object semver(String text) {
        return Semver.parse(text);
    }

    /** Adds the functions of {@code authorizer}, in addition to those of {@link #addTo}. */
    public static CelBuilder addAuthorizer(CelBuilder builder) {
        FunctionLibrary library = AuthorizerFunctions.library();
        return builder.addCompilerLibraries(library).addRuntimeLibraries(library);
    }

    /** The standard environment with the functions of {@link #addTo}, and a {@code matches} that has limits. */
    public static CelBuilder newBuilder(CelOptions options) {
        return addTo(CelFactory.standardCelBuilder(), options).addRuntimeLibraries(RegexFunctions::replaceMatches);
    }

    /** Adds all functions except those that need an authorizer. The caller must replace {@code matches}: see {@link SafeRegex}. */
    public static CelBuilder addTo(CelBuilder builder, CelOptions options) {
        return builder.setOptions(options)
                .setStandardMacros(CelStandardMacro.STANDARD_MACROS)
                .addCompilerLibraries(
                        STRINGS,
                        CelExtensions.sets(options),
                        CelExtensions.lists(),
                        CelExtensions.optional(),
                        CelExtensions.comprehensions())
                .addRuntimeLibraries(
                        STRINGS,
                        CelExtensions.sets(options),
                        CelExtensions.lists(),
                        CelExtensions.optional(),
                        CelExtensions.comprehensions())
                .addCompilerLibraries(new SortBy())
                .addRuntimeLibraries(new SortBy())
                .addCompilerLibraries(LIBRARIES.toArray(FunctionLibrary[]::new))
                .addRuntimeLibraries(LIBRARIES.toArray(FunctionLibrary[]::new));
    }
}
