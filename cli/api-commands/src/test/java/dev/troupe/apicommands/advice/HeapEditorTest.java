package dev.troupe.apicommands.advice;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.protocol.usage.HeapFit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** In the templates, {@code OWN} stands for the options of the observed JVM, and {@code OTHER} for those of another one. */
final class HeapEditorTest {
    private static final long MIB = Sizing.MIB;

    private static ObjectNode container(String template, long ownMebibytes, String other) {
        String own = "-Xms" + ownMebibytes + "m -Xmx" + ownMebibytes + "m";
        return (ObjectNode) Json.read(template.replace("'OWN_WORDS'", "'" + own.replace(" ", "','") + "'")
                .replace("OWN", own)
                .replace("OTHER", other)
                .replace('\'', '"')
                .replace("`", "\\\""));
    }

    private static HeapEditor.Edit edit(JsonNode container, long floor, boolean hasOthers, long heapMebibytes) {
        ObservedJvm jvm = new ObservedJvm(true, 64 * MIB, 64 * MIB, 0, 64 * MIB, floor, hasOthers, new HeapFit(0, 0));
        return new HeapEditor(container, jvm).set(heapMebibytes * MIB);
    }

    @Test
    void doesNotLowerTheHeapBelowAMinimumThatAnotherVariableMayBring() {
        JsonNode container = Json.read("""
                {"command": ["sh", "-c", "exec java -Xmx64m $JAVA_OPTS -jar a.jar"],
                 "env": [{"name": "MIN", "value": "-Xms64m"}, {"name": "JAVA_OPTS", "value": "$(MIN) -Dx=y"}]}""");

        assertThat(edit(container, 64 * MIB, false, 32)).isInstanceOf(HeapEditor.Unsafe.class);
    }

    private static ObjectNode patched(ObjectNode container, HeapEditor.Edit edit) {
        assertThat(edit).as(container.toString()).isInstanceOf(HeapEditor.Fields.class);
        ObjectNode patch = ((HeapEditor.Fields) edit).patch();
        ObjectNode result = container.deepCopy();
        for (JsonNode changed : patch.path("env")) {
            result.path("env")
                    .valueStream()
                    .filter(variable -> variable.path("name").equals(changed.path("name")))
                    .forEach(variable -> ((ObjectNode) variable).setAll((ObjectNode) changed));
        }
        patch.remove("env");
        return result.setAll(patch);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{'command':['/jdk/bin/java','OWN_WORDS','-jar','a.jar'],'args':['--executor-options','OTHER']}",
                "{'command':['java','OWN_WORDS','-cp','lib','Main','OTHER']}",
                "{'command':['java','OWN_WORDS','--module=app/Main','OTHER']}",
                "{'command':['java','OWN_WORDS','Main','-c','java OTHER Child']}",
                "{'command':['java','-Dchild=OTHER','OWN_WORDS','Main']}",
                "{'command':['tini','--','java'],'args':['OWN_WORDS','-jar','a.jar','OTHER']}",
                "{'args':['OWN_WORDS','--executor-options','OTHER']}",
                "{'command':['sh','-c','exec java $OPTIONS OWN -jar a.jar OTHER']}",
                "{'command':['sh','-ec'],'args':['java -Dchild=`-ea OTHER -ea` \\\\\\n OWN Main']}",
                "{'command':['sh','-c','# java OTHER Main\\necho OTHER; `$JAVA_HOME/bin/java` OWN Main | tee OTHER']}",
                "{'command':['sh','-c','export A=`OWN` B=`OTHER`; java $A Main $B']}",
                "{'command':['sh','-c','java ${A} OTHER'],'env':[{'name':'A','value':'OWN -jar a.jar OTHER'}]}",
                "{'command':['java','OWN_WORDS','Main'],'env':[{'name':'EXECUTOR_OPTS','value':'OTHER'}]}",
                "{'command':['java','Main','OTHER'],'env':[{'name':'JAVA_TOOL_OPTIONS','value':'OWN'}]}",
                "{'args':['run','OTHER'],'env':[{'name':'JAVA_OPTS','value':'OWN -Dchild=`OTHER`'}]}"
            })
    void changesOnlyTheOptionsOfTheObservedJvm(String template) {
        String all = "-Xms64m -Xmx64m -Xmn48m -XX:SoftMaxHeapSize=64m -XX:MinHeapSize=64m";
        for (String other : new String[] {"-Xms4g -Xmx8g", "-Xms64m", "-Xmn48m", "-Xmx64m", all}) {
            for (long heap : new long[] {32, 128}) {
                ObjectNode before = container(template, 64, other);
                assertThat(patched(before, edit(before, 64 * MIB, false, heap)))
                        .isEqualTo(container(template, heap, other));
            }
        }
    }

    @Test
    void anotherVariableStaysIfTheImageStartsTheJvm() {
        String template = "{'env':[{'name':'JAVA_OPTS','value':'OWN'},{'name':'EXECUTOR_OPTS','value':'OTHER'}]}";
        ObjectNode before = container(template, 64, "-Xms64m");
        assertThat(patched(before, edit(before, 64 * MIB, false, 128))).isEqualTo(container(template, 128, "-Xms64m"));
    }

    @Test
    void aSizeStaysThatTheSamplesDoNotShow() {
        String template = "{'args':['java OWN $MAIN_CLASS OTHER']}";
        ObjectNode before = container(template, 64, "-Xms4g");
        assertThat(patched(before, edit(before, 64 * MIB, false, 128))).isEqualTo(container(template, 128, "-Xms4g"));
    }

    @Test
    void aVariableOfAllJvmsFollowsTheHeapOnlyIfOneJvmRuns() {
        String template = "{'command':['java','OWN_WORDS','A'],'env':[{'name':'JAVA_TOOL_OPTIONS','value':'OTHER'}]}";
        ObjectNode before = container(template, 64, "-Xms64m");
        assertThat(patched(before, edit(before, 128 * MIB, false, 96))).isEqualTo(container(template, 96, "-Xms96m"));
        assertThat(patched(before, edit(before, 128 * MIB, true, 96))).isEqualTo(container(template, 96, "-Xms64m"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{'env':[{'name':'JAVA_TOOL_OPTIONS','value':'OWN'}]}",
                "{'command':['java','OWN_WORDS','Launcher','--child','OTHER']}"
            })
    void nothingChangesThatMayBelongToAnotherRunningJvm(String template) {
        assertThat(edit(container(template, 64, "-Xmx64m"), 64 * MIB, true, 128))
                .isInstanceOf(HeapEditor.Unsafe.class);
    }
}
