package dev.troupe.junit;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;

class JvmVariablesTest {
    private static Map<String, String> cleaned(Map<String, String> variables) {
        Map<String, String> environment = new HashMap<>(variables);
        JvmVariables.clean(environment);
        return environment;
    }

    @Test
    void theOptionsOfTheBuildDoNotReachTroupe() {
        Map<String, String> build = Map.of(
                "JAVA_TOOL_OPTIONS", "-XX:+UseG1GC -Djava.security.manager=allow -Dtroupe.test.keep=5m",
                "_JAVA_OPTIONS", "-Xms512m",
                "JDK_JAVA_OPTIONS", "--add-modules=java.se",
                "PATH", "/bin");
        assertThat(cleaned(build)).isEqualTo(Map.of("PATH", "/bin"));
    }

    @Test
    void theSettingsOfNodesDo() {
        String options = "-Xmx2g\t-Dtroupe.node.max-pods=7 -Dx='a -Dtroupe.b=c' -Dtroupe.name=\"d e\"";
        assertThat(cleaned(Map.of("JAVA_TOOL_OPTIONS", options)))
                .isEqualTo(Map.of("JAVA_TOOL_OPTIONS", "-Dtroupe.node.max-pods=7 -Dtroupe.name=\"d e\""));
    }
}
