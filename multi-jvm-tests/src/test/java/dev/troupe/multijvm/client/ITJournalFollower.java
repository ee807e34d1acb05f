package dev.troupe.multijvm.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.troupe.apicommands.access.ClusterDirectory;
import dev.troupe.multijvm.Api;
import dev.troupe.multijvm.ClusterUnderTest;
import dev.troupe.multijvm.SharedCluster;
import dev.troupe.multijvm.Workspace;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** The example of docs/reference/follow-the-journal.md, on the embedded database of a cluster. */
@SharedCluster
@Isolated("a JVM that starts takes the CPU from other tests")
class ITJournalFollower {
    private static final int PORT_LINE = 3;

    @Test
    void printsEarlierAndNewChangesInOrder(ClusterUnderTest cluster, Workspace workspace, @TempDir Path directory)
            throws Exception {
        Api api = workspace.api();
        long created = revision(api.post(
                workspace.path("configmaps"), "{\"metadata\":{\"name\":\"followed\"},\"data\":{\"k\":\"one\"}}"));
        Path database = ClusterDirectory.of(cluster.directory())
                .data(cluster.nodeName())
                .resolve("database");
        String port =
                Files.readAllLines(database.resolve("data/postmaster.pid")).get(PORT_LINE);
        Path out = directory.resolve("out");
        Path log = directory.resolve("log");

        Process follower = JvmClients.startBeside(
                cluster.nodePid(),
                out,
                log,
                "JournalFollower",
                "jdbc:postgresql://127.0.0.1:" + port + "/postgres",
                "troupe",
                database.resolve("password").toString(),
                Long.toString(created - 1));
        try {
            awaitLines(out, log, 1);
            long changed = revision(
                    api.patch("merge-patch", workspace.path("configmaps/followed"), "{\"data\":{\"k\":\"two\"}}"));
            long secret = revision(api.post(
                    workspace.path("secrets"), "{\"metadata\":{\"name\":\"followed\"},\"stringData\":{\"k\":\"v\"}}"));
            api.delete(workspace.path("configmaps/followed"));

            List<String> lines = awaitLines(out, log, 4);
            String path = workspace.namespace() + "/followed ";
            assertThat(lines.get(0))
                    .startsWith(created + " C configmaps/" + path + "{")
                    .contains("\"k\":\"one\"");
            assertThat(lines.get(1))
                    .startsWith(changed + " U configmaps/" + path + "{")
                    .contains("\"k\":\"two\"");
            assertThat(lines.get(2)).isEqualTo(secret + " C secrets/" + path);
            assertThat(lines.get(3)).contains(" D configmaps/" + path);
        } finally {
            follower.destroyForcibly();
        }
    }

    @Test
    void thePageShowsPartsOfTheProgram() throws IOException {
        String source = withoutIndentation(Files.readString(
                Path.of("../tools/jvm-clients/src/main/java/dev/troupe/jvmclients/JournalFollower.java")));

        assertThat(Pattern.compile("(?s)```(?:java|hocon)\n(.*?)\n```")
                        .matcher(Files.readString(Path.of("../docs/reference/follow-the-journal.md")))
                        .results())
                .hasSize(3)
                .allSatisfy(part -> assertThat(source).contains(withoutIndentation(part.group(1))));
    }

    private static String withoutIndentation(String text) {
        return text.replaceAll("(?m)^ +", "");
    }

    private static List<String> awaitLines(Path out, Path log, int count) throws IOException {
        await().atMost(Duration.ofMinutes(2))
                .untilAsserted(() ->
                        assertThat(followed(out)).as(Files.readString(log)).hasSize(count));
        return followed(out);
    }

    private static List<String> followed(Path out) throws IOException {
        String printed = Files.readString(out);
        return printed.substring(0, printed.lastIndexOf('\n') + 1)
                .lines()
                .filter(line -> line.contains("/followed "))
                .toList();
    }

    private static long revision(Api.Answer answer) {
        assertThat(answer.code()).as(answer.body()).isLessThan(300);
        return answer.json().at("/metadata/resourceVersion").asLong();
    }
}
