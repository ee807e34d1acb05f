package dev.troupe.apicommands.advice;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.usage.DeathCause;
import dev.troupe.protocol.usage.HeapFit;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class JvmAdviceTest {
    private static final long MIB = Sizing.MIB;

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        keeps little          | 512  | 512 | 20  | 160 | HEAP_TOO_LARGE | 80   | 160 | a smaller heap suffices
        keeps much            | 512  | 512 | 90  | 160 | HEAP_TOO_LARGE | 512  | 688 | the limit is raised
        no reading            | 512  | 512 | 0   | 160 | HEAP_TOO_LARGE | 512  | 688 | last options: -Xms80m -Xmx80m
        not killed yet        | 512  | 512 | 20  | 160 |                | 80   | 160 | a smaller heap suffices
        a high percentage     | 152  | 0   | 90  | 160 | HEAP_TOO_LARGE | 152  | 232 | the limit is raised
        blind, keeps much     | 6000 | 0   | 90  | 160 | LIMIT_NOT_SEEN | 368  | 496 | It is not known
        blind, no reading     | 0    | 0   | 0   | 160 | LIMIT_NOT_SEEN | 80   | 160 | It is not known
        full                  | 64   | 64  | 60  | 160 | HEAP_FULL      | 128  | 232 | doubled
        full, in a high limit | 64   | 64  | 60  | 900 | HEAP_FULL      | 128  | 976 | doubled
        full, without a limit | 64   | 64  | 60  | 0   | HEAP_FULL      | 128  | 0   | doubled
        full, no reading      | 0    | 0   | 0   | 160 | HEAP_FULL      | 0    | 320 | doubles with the limit
        """)
    void choosesHeapAndLimit(
            String what,
            long heap,
            long option,
            long survived,
            long limit,
            @Nullable DeathCause cause,
            long newHeap,
            long newLimit,
            String reason) {
        ObservedJvm jvm =
                new ObservedJvm(survived > 0, heap * MIB, option * MIB, survived * MIB, 0, 1, false, new HeapFit(0, 0));
        HeapRecommendation remedy = HeapRecommendation.of(
                        jvm, limit * MIB, cause == null ? Set.of() : Set.of(cause), editor(jvm))
                .orElseThrow();
        assertThat(List.of(remedy.heap() / MIB, remedy.limit() / MIB)).containsExactly(newHeap, newLimit);
        assertThat(remedy.reason()).contains(reason);
    }

    @Test
    void leavesAFullHeapAloneThatHasKilledNothing() {
        ObservedJvm jvm = new ObservedJvm(true, 800 * MIB, 0, 790 * MIB, 0, 1, false, new HeapFit(50 * MIB, 0));
        assertThat(HeapRecommendation.of(jvm, 1000 * MIB, Set.of(), editor(jvm)))
                .isEmpty();
    }

    @Test
    void leavesAProgramAloneThatOnlyHasTheVariablesOfAJvm() {
        ObservedJvm nginx =
                ObservedJvm.of(List.of(), json("{'env':[{'name':'JAVA_TOOL_OPTIONS','value':'-Xmx2g'}]}"), 64 * MIB);
        assertThat(HeapRecommendation.of(nginx, 64 * MIB, Set.of(), editor(nginx)))
                .isEmpty();
    }

    @Test
    void aLimitRangeDoesNotShrinkAFullHeap() {
        ObservedJvm jvm = new ObservedJvm(true, 160 * MIB, 160 * MIB, 150 * MIB, 0, 1, false, new HeapFit(40 * MIB, 0));
        HeapRecommendation remedy = HeapRecommendation.of(jvm, 256 * MIB, Set.of(DeathCause.HEAP_FULL), editor(jvm))
                .orElseThrow();
        assertThat(remedy.within(256 * MIB, 256 * MIB, jvm, editor(jvm)).heap()).isEqualTo(160 * MIB);
    }

    @Test
    void aLimitRangeKeepsTheDistanceBetweenHeapAndLimit() {
        ObservedJvm jvm = new ObservedJvm(true, 384 * MIB, 384 * MIB, 0, 0, 1, false, new HeapFit(0, 0));
        HeapRecommendation remedy = HeapRecommendation.of(jvm, 1024 * MIB, Set.of(DeathCause.HEAP_FULL), editor(jvm))
                .orElseThrow();
        assertThat(remedy.within(1124 * MIB, 1024 * MIB, jvm, editor(jvm)).heap())
                .isEqualTo(472 * MIB);
    }

    private static HeapEditor editor(ObservedJvm jvm) {
        return new HeapEditor(Json.object(), jvm);
    }

    private static ObjectNode json(String text) {
        return (ObjectNode) Json.read(text.replace('\'', '"'));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        {'args':['java -Xms64m -Xmx64m A & java -Xms64m -Xmx1g B']} | {'args':['java -Xms128m -Xmx128m A & java -Xms64m -Xmx1g B']}
        {'env':[{'name':'A','value':'-Xmx24m'},{'name':'B','value':'-Xms8m -Xmx64M'}]} | {'env':[{'name':'B','value':'-Xms8m -Xmx128m'}]}
        {'args':['-Xmx64m','A']}                           | {'args':['-Xms128m','-Xmx128m','A']}
        {'env':[{'name':'_JAVA_OPTIONS','value':'-ea'}]}   | {'env':[{'name':'_JAVA_OPTIONS','value':'-ea -Xms128m -Xmx128m'}]}
        {'image':'docker.elastic.co/elasticsearch/elasticsearch:9.1.0'} | {'env':[{'name':'ES_JAVA_OPTS','value':'-Xms128m -Xmx128m'}]}
        """)
    void changesOnlyTheOptionThatTheJvmHas(String container, String edits) {
        assertThat(doubled(container)).isEqualTo(new HeapEditor.Fields(json(edits)));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        {'args':['java -Xmx64m A & java -Xmx64m B']}                 | several places
        {'args':['java A & java B']}                                 | other JVMs
        {'env':[{'name':'WEB_OPTS','value':'-Xmx1g'}]}               | other JVMs
        {'env':[{'name':'_JAVA_OPTIONS','valueFrom':{}}]}            | not in the template
        {'command':['java','-jar','a.jar','-Xmx64m']}                | other JVMs
        {'command':['java','-Dchild=-Xmx64m','A']}                   | other JVMs
        {'args':['--executor-options','-Xmx64m']}                    | other JVMs
        {'command':['run','--child','java -Xmx64m B']}               | other JVMs
        {'command':['java','A','$(B)'],'env':[{'name':'B','value':'-Xmx64m'}]} | other JVMs
        {'args':['java $H A & java $H B'],'env':[{'name':'H','value':'-Xmx64m'}]} | all of them
        {'args':['java A & java B'],'env':[{'name':'JAVA_TOOL_OPTIONS','value':'-Xmx64m'}]} | all of them
        {'args':['$(HEAP)'],'env':[{'name':'HEAP','value':'-Xmx64m'}]} | no room
        """)
    void changesNothingWhereItMayDoHarm(String container, String reason) {
        assertThat(doubled(container))
                .isInstanceOfSatisfying(
                        HeapEditor.Unsafe.class,
                        unsafe -> assertThat(unsafe.reason()).contains(reason));
    }

    private static HeapEditor.Edit doubled(String container) {
        ObservedJvm jvm = new ObservedJvm(true, 64 * MIB, 64 * MIB, 0, 64 * MIB, 0, false, new HeapFit(0, 0));
        return new HeapEditor(json(container), jvm).set(128 * MIB);
    }

    private static StoredObject pod(String name, String container, int restarts) {
        return StoredObject.of(
                new ResourceKey(Resources.PODS, "shop", name), json("""
                {'apiVersion':'v1','kind':'Pod','metadata':{'name':'%s','creationTimestamp':'1970-01-01T00:10:00Z'},'spec':{'containers':[%s]},
                 'status':{'containerStatuses':[{'name':'app','restartCount':%d}]}}""".formatted(name, container, restarts)));
    }

    private static String container(String heap) {
        return "{'name':'app','command':['java','-Xmx" + heap + "'],'resources':{'limits':{'memory':'160Mi'}}}";
    }

    @Test
    void theDeathsOfAnEarlierTemplateChangeNothing() throws InterruptedException {
        String series = "{'metric':'%s','labels':{'pod':'web-0','container':'app'},'points':[%s]}";
        ObjectNode usage = json("{'series':["
                + String.join(
                        ",",
                        series.formatted("oomKills", "[0,3]"),
                        series.formatted("oomLimit", "[0," + 160 * MIB + ']'),
                        series.formatted("memory", "[0," + 159 * MIB + ']'),
                        series.formatted("heapMax", "[0," + 512 * MIB + ']'))
                + "]}");
        ObjectNode own = json(
                "{'series':[" + series.formatted("heapMax", "[590," + 512 * MIB + "],[610," + 80 * MIB + ']') + "]}");
        StoredObject web = StoredObject.of(
                new ResourceKey(Resources.STATEFUL_SETS, "shop", "web"), json("""
                {'apiVersion':'apps/v1','kind':'StatefulSet','metadata':{'name':'web'},
                 'spec':{'template':{'spec':{'containers':[%s]}}}}""".formatted(container("80m"))));
        PresentPods pods = new PresentPods(
                List.of(pod("web-0", container("80m"), 0), pod("web-1", container("512m"), 1)),
                _ -> own,
                _ -> json("{'diagnoses':[{'container':'app','cause':'heap-too-large'}]}"));
        assertThat(AdviceTest.lines(web, usage, pods, List.of(), _ -> Json.object()))
                .contains("# No change is advised.");
    }
}
