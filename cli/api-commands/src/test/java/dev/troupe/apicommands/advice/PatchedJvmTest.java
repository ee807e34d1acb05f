package dev.troupe.apicommands.advice;

import static dev.troupe.testkit.JvmStartScripts.ELASTICSEARCH;
import static dev.troupe.testkit.JvmStartScripts.PAKETO;
import static dev.troupe.testkit.JvmStartScripts.PAKETO_REST_MIB;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Real JVMs start with each patch and each hint, and a second advice proposes nothing more. */
final class PatchedJvmTest {
    private static final String HEAP = "MaxHeapSize";

    private static String env(String name, String value) {
        return "'env':[{'name':'%s','value':'%s'}]".formatted(name, value);
    }

    /** An image that has options before and after those of {@code JAVA_OPTS}. */
    private static String image(String before, String after) {
        return "exec java " + before + " $JAVA_OPTS " + after + " \"$@\"";
    }

    @ParameterizedTest
    @CsvSource({"-Xmx384m, 1024, 0", "-ea, 944, 0", "-Xmx384m, 1349, 30"})
    void paketoAcceptsADoubledHeap(String options, long limit, String headRoom) throws Exception {
        JvmWorkload web = new JvmWorkload(PAKETO, env("JAVA_TOOL_OPTIONS", options), limit);
        web.setVariable("BPL_JVM_HEAD_ROOM", headRoom);
        web.start().suffers("heap-full");
        web.patchAndStart();
        assertThat(web.mebibytes(HEAP)).isEqualTo(768);
    }

    @ParameterizedTest
    @ValueSource(strings = {"heap-too-large", "outside-heap"})
    void paketoDoesNotGiveAHigherLimitToTheHeap(String cause) throws Exception {
        JvmWorkload web = new JvmWorkload(PAKETO, "'env':[]", 4096).start();
        web.counts("oomKills", 1)
                .reads("oomLimit", 4096)
                .reads("heapSurvived", 3000)
                .suffers(cause);
        web.patchAndStart();
        assertThat(web.limitMebibytes()).isGreaterThan(4096);
        assertThat(web.mebibytes(HEAP)).isEqualTo(4096 - PAKETO_REST_MIB);
    }

    @ParameterizedTest
    @CsvSource({
        "-Xms64m -Xmx64m, 256, heap-full, 128",
        "-Xmx128m, 256, heap-full, 256",
        "-ea, 256, heap-full, 256",
        "-Xms512m -Xmx512m, 160, heap-too-large, 80"
    })
    void elasticsearchAcceptsAnotherHeap(String options, long limit, String cause, long heap) throws Exception {
        JvmWorkload web = new JvmWorkload(ELASTICSEARCH, env("ES_JAVA_OPTS", options), limit);
        web.start().reads("heapSurvived", 20).suffers(cause);
        web.patchAndStart();
        assertThat(web.mebibytes(HEAP)).isEqualTo(heap);
    }

    @Test
    void anIgnoredVariableIsNamedAndNotProposedAgain() throws Exception {
        JvmWorkload web = new JvmWorkload(ELASTICSEARCH, env("_JAVA_OPTIONS", "-Xms256m -Xmx256m"), 400);
        web.start().suffers("heap-full");
        assertThat(web.text())
                .contains("heap of 200Mi, and not with the one that _JAVA_OPTIONS asks for")
                .doesNotContain("spec:", "No change is advised");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        -Xms512m -Xmx512m -Xmn200m                 | -ea
        -XX:InitialHeapSize=300m -Xmx512m          | -ea
        -XX:MinHeapSize=300m -Xms300m -Xmx512m     | -ea
        -Xms8m -Xmx512m -XX:SoftMaxHeapSize=400m   | -ea
        -Xmx512m                                   | -Xms16m -XX:SoftMaxHeapSize=40m
        -ea                                        | -XX:MinHeapSize=300m -Xms300m -Xmx512m -XX:SoftMaxHeapSize=400m
        """)
    void aLoweredHeapTakesAllOtherSizesWithIt(String inTemplate, String inImage) throws Exception {
        JvmWorkload web = new JvmWorkload(image(inImage, ""), env("JAVA_OPTS", inTemplate), 160);
        web.start().reads("heapSurvived", 20).suffers("heap-too-large");
        web.patchAndStart();
        assertThat(web.mebibytes(HEAP)).isEqualTo(80);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        -Xms8m -Xmx512m   | -XX:SoftMaxHeapSize=400m
        -Xms512m -Xmx512m | -Xms512m
        """)
    void aHeapIsNotLoweredBelowTheLaterOptionsOfTheImage(String inTemplate, String inImage) throws Exception {
        JvmWorkload web = new JvmWorkload(image("", inImage), env("JAVA_OPTS", inTemplate), 160);
        web.start().reads("heapSurvived", 20).suffers("heap-too-large");
        web.patchAndStart();
        assertThat(web.mebibytes(HEAP)).isEqualTo(512);
    }

    @Test
    void noVariableIsAddedThatCouldHideOneOfAConfigMapOrReachAnotherJvm() throws Exception {
        JvmWorkload fromMap = new JvmWorkload(image("-Xmx64m", ""), "'envFrom':[{'configMapRef':{'name':'a'}}]", 256);
        fromMap.start().suffers("heap-full");
        assertThat(fromMap.text()).contains("envFrom may set _JAVA_OPTIONS").doesNotContain("spec:");

        JvmWorkload several = new JvmWorkload(image("-Xmx64m", ""), "'env':[]", 256);
        several.start().counts("otherJvms", 1).suffers("heap-full");
        assertThat(several.text()).contains("would change all of them").doesNotContain("spec:");
    }

    @Test
    void aJvmThatDiesBeforeItsFirstReadingGetsTheTemplatesHeapDoubled() throws Exception {
        JvmWorkload web = new JvmWorkload(image("", ""), env("JAVA_OPTS", "-Xmx64m"), 256);
        web.suffers("heap-full");
        web.patchAndStart();
        assertThat(web.mebibytes(HEAP)).isEqualTo(128);
    }

    @Test
    void aLeakIsAlsoNoticedWithACollectorThatTellsNoSurvivors() throws Exception {
        JvmWorkload web = new JvmWorkload(image("", ""), env("JAVA_OPTS", "-Xmx64m"), 256);
        web.start().reads("heap", 62).suffers("heap-full");
        web.patchAndStart();
        web.suffers("heap-full");
        assertThat(web.text()).contains("probable leak").doesNotContain("spec:");
    }

    @Test
    void aCommandOverridesTheInitialHeapOfAConfigMap() throws Exception {
        JvmWorkload web = new JvmWorkload("export JAVA_TOOL_OPTIONS=-Xms300m", "'command':['java','-Xmx512m']", 160);
        web.start().reads("heapSurvived", 20).suffers("heap-too-large");
        web.patchAndStart();
        assertThat(web.mebibytes(HEAP)).isEqualTo(80);
    }

    @Test
    void theLimitRisesIfTheImageMayOverrideASmallerInitialHeapAndTheHintStartsToo() throws Exception {
        String image = image("", "-Xms300m -XX:SoftMaxHeapSize=400m");
        JvmWorkload web = new JvmWorkload(image, env("JAVA_OPTS", "-Xmx512m"), 160);
        web.start().reads("heapSurvived", 20).suffers("heap-too-large");
        startsWithTheHint(web.text(), new JvmWorkload(image, env("JAVA_OPTS", "-Xmx512m"), 160), 80);
        web.patchAndStart();
        assertThat(web.mebibytes(HEAP)).isEqualTo(512);
    }

    @Test
    void theHintForAnUnknownNeedStarts() throws Exception {
        JvmWorkload web = new JvmWorkload(image("", ""), env("JAVA_OPTS", "-Xms1g -Xmx1g -Xmn500m"), 192);
        web.start().suffers("heap-too-large");
        startsWithTheHint(web.text(), web, 112);
    }

    private static void startsWithTheHint(String advice, JvmWorkload web, long heap) throws Exception {
        Matcher hint = Pattern.compile("last options: (.*)").matcher(advice);
        assertThat(hint.find()).as(advice).isTrue();
        web.setVariable("_JAVA_OPTIONS", hint.group(1));
        assertThat(web.start().mebibytes(HEAP)).isEqualTo(heap);
    }

    @Test
    void aLivingJvmThatIsIllIsNamedAndItsHeapIsDoubledOnlyOnce() throws Exception {
        JvmWorkload web = new JvmWorkload(image("", ""), env("JAVA_OPTS", "-Xmx64m"), 256);
        web.start()
                .reads("heapSurvived", 60)
                .suffers("heap-full")
                .put("running", true)
                .put("text", "77 errors.");
        assertThat(web.text()).contains("Pod web-1: 77 errors.");
        web.patchAndStart();
        web.suffers("heap-full");
        assertThat(web.text())
                .contains("probable leak", "troupe jvm heap web-2 -n shop -c app")
                .doesNotContain("spec:", "No change is advised");
    }

    @ParameterizedTest
    @CsvSource({"0, false", "1, true"})
    void aLeakNeedsTroubleWithTheSmallerHeap(int restarts, boolean isLeak) throws Exception {
        JvmWorkload web = new JvmWorkload(image("", ""), env("JAVA_OPTS", "-Xmx64m"), 256);
        web.start().counts("restarts", restarts).setVariable("JAVA_OPTS", "-Xmx128m");
        web.start().suffers("heap-full");
        assertThat(web.text()).contains(isLeak ? "probable leak" : "-Xmx256m");
    }

    @ParameterizedTest
    @ValueSource(strings = {"one-heap-full", "outside-heap", "error-logged"})
    void aTroubleWithoutAPatchIsNotCalledWell(String cause) throws Exception {
        JvmWorkload web = new JvmWorkload(image("", ""), env("JAVA_OPTS", "-Xmx64m"), 256);
        web.start().suffers(cause).put("running", true).put("text", "3 errors.");
        assertThat(web.text()).contains("3 errors.", "trouble above remains").doesNotContain("spec:", "No change");
    }
}
