package dev.troupe.host.process;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.host.network.ProxyRules;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ProgramsTest {
    private static final Map<String, String> CALLERS = Map.of(
            "PATH", System.getenv("PATH"),
            "LC_ALL", "C.UTF-8",
            "DATABASE_PASSWORD", "secret",
            "SSH_AUTH_SOCK", "/run/agent",
            "HTTPS_PROXY", "http://192.0.2.1:3128",
            "no_proxy", "10.0.0.0/8",
            "JAVA_TOOL_OPTIONS", "-Dtroupe.some=1");

    @Test
    void programsOfTheHostSeeNoSecretsOfTheCaller() throws Exception {
        assertThat(seenBy("local")).containsOnlyKeys("PATH", "LC_ALL");
    }

    @Test
    void whatFetchesImagesKnowsTheProxies() throws Exception {
        assertThat(seenBy("fetching")).containsOnlyKeys("PATH", "LC_ALL", "HTTPS_PROXY", "no_proxy");
    }

    @Test
    void aNodeKeepsItsContainerdFromTheProxyInsideTheCluster() throws Exception {
        assertThat(seenBy("in-cluster")).containsEntry("NO_PROXY", "10.0.0.0/8,172.20.0.0/16,.svc");
    }

    @Test
    void noticesThatARunningProgramHasOtherProxies() throws Exception {
        ProcessBuilder builder = Programs.fetching(List.of("cat"));
        Process same = builder.start();
        builder.environment().put("HTTPS_PROXY", "http://former.test:3128");
        Process other = builder.start();
        try {
            for (Process running : List.of(same, other)) {
                running.getOutputStream().write(1);
                running.getOutputStream().flush();
                assertThat(running.getInputStream().read()).isEqualTo(1);
            }
            assertThat(Programs.fetchesAlike(same.toHandle())).isTrue();
            assertThat(Programs.fetchesAlike(other.toHandle())).isFalse();
        } finally {
            same.destroy();
            other.destroy();
        }
    }

    @Test
    void nodesAlsoKnowTheOptionsOfTheirJvm() throws Exception {
        assertThat(seenBy("node")).containsOnlyKeys("PATH", "LC_ALL", "HTTPS_PROXY", "no_proxy", "JAVA_TOOL_OPTIONS");
    }

    /** The environment of a program that a JVM with the environment above starts with this method. */
    private static Map<String, String> seenBy(String way) throws IOException, InterruptedException {
        ProcessBuilder caller = new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:+UseSerialGC",
                "-cp",
                System.getProperty("java.class.path"),
                Caller.class.getName(),
                way);
        caller.environment().clear();
        caller.environment().putAll(CALLERS);
        Process process = caller.start();
        String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).isZero();
        return said.lines()
                .map(line -> line.split("=", 2))
                .collect(java.util.stream.Collectors.toMap(pair -> pair[0], pair -> pair[1]));
    }

    /** Starts {@code env}. */
    static final class Caller {
        private Caller() {}

        public static void main(String[] arguments) throws IOException, InterruptedException {
            List<String> command = List.of("env");
            ProcessBuilder builder = switch (arguments[0]) {
                case "local" -> Programs.local(command);
                case "fetching" -> Programs.fetching(command);
                case "in-cluster" -> {
                    ProxyRules.excludeCluster(List.of("172.20.0.0/16", ".svc"));
                    yield Programs.fetching(command);
                }
                default -> Programs.node(command);
            };
            System.exit(builder.inheritIO().start().waitFor());
        }
    }
}
