package dev.troupe.lint;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import javax.tools.ToolProvider;

/**
 * Runs Error Prone and NullAway on modules that Maven has built. Within Maven, each compilation would load them again, and run
 * them before the JVM has compiled their code.
 */
public final class JavaLint {
    /** Each check costs time. So Error Prone's errors are on, and only these of its warnings, which count as errors. */
    private static final String WARNINGS = """
            AssertionFailureIgnored BadComparable BareDotMetacharacter BigDecimalEquals BoxingComparator CatchFail
            ComparableAndComparator DefaultCharset DoubleCheckedLocking DuplicateBranches EmptyCatch EqualsGetClass
            EqualsUnsafeCast ErroneousBitwiseExpression FallThrough Finally FloatCast HidingField InconsistentHashCode
            IncrementInForLoopAndHeader InputStreamSlowMultibyteRead IntLongMath InvalidLink LockNotBeforeTry
            MathAbsoluteNegative MissingCasesInEnumSwitch MissingFail MissingOverride ModifiedButNotUsed
            ModifyCollectionInEnhancedForLoop ModifySourceCollectionInStream NarrowCalculation
            NarrowingCompoundAssignment NonAtomicVolatileUpdate NonOverridingEquals NullOptional OptionalMapToOptional
            OrphanedFormatString StaticAssignmentInConstructor StreamResourceLeak StringCaseLocaleUsage StringCharset
            SynchronizeOnNonFinalField ThreadJoinLoop UndefinedEquals UnsynchronizedOverridesSynchronized UnusedLabel
            UnusedMethod UnusedNestedClass UnusedVariable WaitNotInLoop""";

    private static final String PLUGIN = "-Xplugin:ErrorProne -XepDisableAllWarnings -Xep:NullAway:ERROR"
            + " -XepOpt:NullAway:OnlyNullMarked=true" + WARNINGS.replaceAll("\\s*(\\w+)", " -Xep:$1:ERROR");

    private JavaLint() {}

    /** @param modules their directories */
    public static void main(String[] modules) throws IOException {
        boolean clean = true;
        for (String module : modules) {
            clean &= check(Path.of(module), "main");
            clean &= check(Path.of(module), "test");
        }
        System.exit(clean ? 0 : 1);
    }

    /** Prints the findings, and returns whether there are none. Writes no classes. */
    private static boolean check(Path module, String part) throws IOException {
        Path sources = module.resolve("src", part, "java");
        if (!Files.isDirectory(sources)) {
            return true;
        }
        String classPath = module.resolve("target/classes")
                + File.pathSeparator
                + Files.readString(module.resolve("target/test-class-path"));
        // The plugin comes from this JVM's class path, so it is loaded once.
        Stream<String> options = Stream.of(
                PLUGIN,
                "-processorpath",
                sources.toString(),
                "-cp",
                classPath,
                "-proc:none",
                "-XDsuppressNotes",
                "-XDcompilePolicy=simple",
                "--should-stop=ifError=FLOW",
                "--should-stop=ifNoError=FLOW");
        try (Stream<Path> files = Files.walk(sources)) {
            Stream<String> names = files.map(Path::toString).filter(name -> name.endsWith(".java"));
            return ToolProvider.getSystemJavaCompiler()
                            .run(null, null, null, Stream.concat(options, names).toArray(String[]::new))
                    == 0;
        }
    }
}
