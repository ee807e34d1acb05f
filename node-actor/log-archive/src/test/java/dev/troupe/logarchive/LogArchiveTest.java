package dev.troupe.logarchive;

import static dev.troupe.logarchive.ArchiveFixture.ROOMY;
import static dev.troupe.logarchive.ArchiveFixture.at;
import static dev.troupe.logarchive.ArchiveFixture.line;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.host.file.FileTrees;
import dev.troupe.node.adapter.simulated.SimulatedRuntime;
import dev.troupe.node.disk.DiskSpace;
import dev.troupe.node.log.LogHandover;
import dev.troupe.node.log.LogRotation;
import dev.troupe.protocol.node.LogSearch;
import dev.troupe.protocol.object.StoredObject;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(value = 2, unit = TimeUnit.MINUTES)
final class LogArchiveTest {
    private static final String WEB = "deployments.apps/web";

    private final Path directory;
    private final ArchiveFixture node;
    private final StoredObject shop;

    LogArchiveTest(@TempDir Path directory) throws IOException {
        this.directory = directory;
        this.node = new ArchiveFixture(directory.resolve("node"), "");
        this.shop = node.namespace("shop", "true");
        node.clock.advance(Duration.ofSeconds(100));
    }

    @AfterEach
    void close() {
        node.close();
    }

    private StoredObject removed(String name, String log) throws IOException {
        StoredObject pod = node.web(name);
        node.append(pod, "0.log", log);
        node.remove(pod);
        return pod;
    }

    @Test
    void mergesRemovedWaitingAndRunningPodsInOrderOfTime() throws IOException {
        removed("a", line(1, "one") + line(5, "five"));
        node.settle(ROOMY);
        removed("b", line(2, "two"));
        StoredObject running = node.web("c");
        node.append(running, "0.log", line(3, "three"));
        node.append(running, "1.log.20260101-000005", line(4, "four"));
        node.append(running, "1.log", line(6, "six"));
        node.append(node.pod("shop", "d", "Job", "backup-29453760"), "0.log", line(2, "job"));
        node.append(node.pod("other", "a", "ReplicaSet", "web-h1"), "0.log", line(2, "stranger"));

        assertThat(node.find(WEB, "")).containsExactly("one", "two", "three", "four", "five", "six");
        assertThat(node.find(WEB, "since=" + at(2) + "&until=" + at(4))).containsExactly("two", "three", "four");
        assertThat(node.find(WEB, "tail=3")).containsExactly("four", "five", "six");
        assertThat(node.find(WEB, "tail=0")).isEmpty();
        assertThat(node.find(WEB, "tail=9&grep=o&until=" + at(3))).containsExactly("one", "two");
        assertThat(node.find(WEB, "grep=^f.*e$&regex=true")).containsExactly("five");
        assertThat(node.find(WEB, "grep=stdout")).isEmpty();
        assertThat(node.find(WEB, "container=other")).isEmpty();
        assertThat(node.find("pods/c", "attempt=0")).containsExactly("three");
        assertThat(node.find("cronjobs.batch/backup", "")).containsExactly("job");
        assertThat(node.find("", "")).hasSize(7);
        assertThatThrownBy(() -> node.find(WEB, "grep=(&regex=true")).hasMessageStartingWith("grep: ");
    }

    @Test
    void joinsSplitLinesAndReadsAllFormsOfTime() throws IOException {
        String half = "x".repeat(40_000);
        removed(
                "a",
                "2026-01-01T01:00:01.5+01:00 stdout P " + half + "time\n"
                        + "2026-01-01T00:00:01.6Z stderr F \"größer\"\t\\\n"
                        + "2026-01-01T00:00:01.7Z stdout F out" + half + '\n'
                        + "not a line\n\n"
                        + "2026-01-01T00:00:02.000000001Z stdout F \n"
                        + "2025-12-31T23:30:03-00:30 stdout P last words\n");
        node.settle(ROOMY);

        assertThat(node.find(WEB, "grep=timeout")).containsExactly(half + "timeout" + half);
        assertThat(node.find(WEB, "grep=gr%C3%B6%C3%9Fer")).containsExactly("\"größer\"\t\\");
        assertThat(node.find(WEB, "since=" + at(2) + "&until=" + at(3))).containsExactly("", "last words");
    }

    @Test
    void everyMatchOfAnExpressionContainsOneOfItsRequiredTexts() {
        assertThat(LineFilter.required("time(out|d) after [0-9]+|errors?")).containsExactly(" after ", "error");
        List<String> elements = List.of(
                "a", "b", "ab", "|", "(", ")", "(?:", "(?i)", "?", "*", "+", "{0}", "{2}", "{", "[ab]", "[", "]", "\\",
                "\\Q", ".", "^");
        Random random = new Random(1);
        for (int i = 0; i < 5000; i++) {
            String expression = random.ints(1 + i % 6, 0, elements.size())
                    .mapToObj(elements::get)
                    .collect(Collectors.joining());
            com.google.re2j.Pattern pattern;
            try {
                pattern = com.google.re2j.Pattern.compile(expression);
            } catch (com.google.re2j.PatternSyntaxException invalid) {
                continue;
            }
            for (String line :
                    List.of("", "a", "b", "AB", "ab", "ba", "aab", "abb", "a|b", "a{b", "]a", "(a)", "\u0007")) {
                if (pattern.matcher(line).find()) {
                    assertThat(LineFilter.required(expression)).as(expression).anyMatch(line::contains);
                }
            }
        }
    }

    @Test
    void findsEachPeriodOfALargeLog() throws IOException {
        StoredObject pod = node.web("a");
        node.append(
                pod,
                "0.log",
                IntStream.range(0, 5000).mapToObj(i -> line(i, "n" + i)).collect(Collectors.joining()));
        for (int i : List.of(0, 1, 2, 777, 4998)) {
            node.clock.advance(Duration.ofHours(2));
            assertThat(node.find(WEB, "since=" + at(i) + "&until=" + at(i + 1)))
                    .containsExactly("n" + i, "n" + (i + 1));
        }
    }

    @Test
    void readsNoFileOutsideThePeriodAndReportsADamagedOne() throws IOException {
        removed("a", line(1, "old"));
        node.settle(ROOMY);
        Files.writeString(node.compressed().getFirst(), "damaged");
        removed("b", line(50, "new"));
        node.settle(ROOMY);

        assertThat(node.find(WEB, "since=" + at(10))).containsExactly("new");
        assertThat(node.find(WEB, "tail=1")).containsExactly("new");
        assertThat(node.find(WEB, "")).hasSize(2).first().asString().contains("pod a is damaged");
    }

    @Test
    void followsThroughRotationRestartRemovalAndNewPods() throws IOException {
        StoredObject pod = node.web("a");
        Path log = node.append(pod, "0.log", line(1, "old") + line(2, "first"));
        try (BufferedReader answer = node.open(ArchiveFixture.search(WEB, "follow=true&tail=1"))) {
            Iterator<String> lines = ArchiveFixture.texts(answer).iterator();
            assertThat(lines.next()).isEqualTo("first");

            node.append(pod, "0.log", line(101, "before rotation"));
            Files.move(log, log.resolveSibling("0.log.20260101-000141"));
            node.append(pod, "0.log", line(102, "after rotation"));
            node.append(pod, "1.log", line(104, "restarted"));
            node.append(node.web("b"), "0.log", line(103, "new pod"));
            node.remove(pod);
            node.settle(ROOMY);
            node.clock.advance(Duration.ofSeconds(10));

            assertThat(List.of(lines.next(), lines.next(), lines.next(), lines.next()))
                    .containsExactlyInAnyOrder("before rotation", "after rotation", "new pod", "restarted");
        }
    }

    @Test
    void keepsWhatRotationDeletes() throws IOException {
        StoredObject pod = node.web("a");
        node.append(pod, "0.log.20260101-000001", line(1, "one"));
        Path log = node.append(pod, "0.log", line(2, "two"));

        new LogRotation(new SimulatedRuntime(), 1, 2).check("c", log, node.clock.instant());
        node.settle(ROOMY);

        assertThat(node.compressed()).hasSize(1);
        assertThat(node.find(WEB, "")).containsExactly("one", "two");
    }

    @Test
    void survivesACrashAfterAndWithinACompression() throws IOException {
        removed("a", line(1, "one"));
        Path waiting = new ArchiveFiles(node.paths).waiting().getFirst().path();
        node.settle(ROOMY);
        Files.writeString(waiting, line(1, "one"));
        Path draft = Files.writeString(node.compressed().getFirst().resolveSibling("c_1_1_2.gz.partial"), "half");

        node.restart();

        assertThat(node.find(WEB, "")).containsExactly("one");
        node.settle(ROOMY);
        assertThat(node.find(WEB, "")).containsExactly("one");
        assertThat(draft).doesNotExist();
    }

    @Test
    void goesOnAfterItsDirectoryWasDeleted() throws IOException {
        StoredObject pod = node.web("a");
        node.append(pod, "0.log", line(1, "one"));
        node.settle(ROOMY);
        FileTrees.delete(LogHandover.archive(node.paths.logs()));

        node.archive.open(node.cluster, node.clock);
        node.remove(pod);
        node.settle(ROOMY);

        assertThat(node.find(WEB, "")).containsExactly("one");
    }

    @Test
    void showsANewNamespaceOnlyItsOwnPods() throws IOException {
        removed("a", line(1, "former"));
        node.settle(ROOMY);
        node.cluster.erase(shop.key());
        String uid = node.namespace("shop", "true").header().uid();
        removed("a", line(2, "present"));
        node.settle(ROOMY);
        node.restart();
        node.settle(ROOMY);

        assertThat(node.find(WEB, "namespaceUid=" + uid)).containsExactly("present");
        assertThat(node.find(WEB, "")).containsExactly("former", "present");
    }

    @ParameterizedTest
    @ValueSource(strings = {"false", "False", "never"})
    void keepsNothingOfANamespaceThatOptsOut(String value) throws IOException {
        node.namespace("shop", value);
        removed("a", line(1, "secret"));
        node.settle(ROOMY);

        assertThat(node.find(WEB, "")).isEmpty();
        assertThat(node.paths.lastLines()).isEmptyDirectory();
    }

    @Test
    void erasesKeptLogsAndNeverKeepsWhatRunningPodsHaveLoggedBefore() throws IOException {
        removed("a", line(1, "secret"));
        StoredObject running = node.web("b");
        node.append(running, "0.log", line(2, "secret"));
        node.settle(ROOMY);
        Path ofAnEarlierVersion = Files.writeString(node.paths.lastLines().resolve("uid_c_0"), "secret");

        LogSearch.Scope own = new LogSearch.Scope("shop", shop.header().uid(), "", "");
        assertThat(node.archive.erase(own).toCompletableFuture().join()).isEqualTo(2);
        node.restart();
        assertThat(node.find(WEB, "")).isEmpty();
        node.append(running, "0.log", line(101, "later"));
        node.remove(running);
        node.settle(ROOMY);

        assertThat(node.compressed()).hasSize(1);
        try (InputStream kept =
                new GZIPInputStream(Files.newInputStream(node.compressed().getFirst()))) {
            assertThat(kept).hasContent(line(101, "later"));
        }
        assertThat(node.paths.lastLines().toFile().list()).containsExactly("uid_c_0");
        node.archive
                .erase(new LogSearch.Scope("shop", "", "", ""))
                .toCompletableFuture()
                .join();
        assertThat(ofAnEarlierVersion).doesNotExist();
    }

    @Test
    void forgetsWhatIsOlderThanTheHistory() throws IOException {
        removed("a", line(1, "one"));
        node.settle(ROOMY);
        node.clock.advance(Duration.ofDays(6));
        node.settle(ROOMY);
        assertThat(node.find(WEB, "")).containsExactly("one");

        node.clock.advance(Duration.ofDays(2));
        node.settle(ROOMY);

        assertThat(LogHandover.archive(node.paths.logs()).toFile().list()).containsExactly("waiting");
        assertThat(node.paths.lastLines()).isEmptyDirectory();
    }

    @Test
    void givesWayWhenTheBudgetAsksForItsBytes() throws IOException {
        for (DiskSpace nearlyFull : List.of(
                new DiskSpace(100L << 30, 16L << 30, 1000, 900), new DiskSpace(100L << 30, 90L << 30, 1000, 60))) {
            removed("a", line(1, "kept"));
            node.settle(ROOMY);
            node.settle(nearlyFull);
            removed("b", line(2, "waiting"));
            assertThat(node.compressed()).isNotEmpty();
            assertThat(LogHandover.waiting(node.paths.logs())).isNotEmptyDirectory();

            node.archive.round(nearlyFull, 1L << 30);

            assertThat(node.compressed()).isEmpty();
            assertThat(LogHandover.waiting(node.paths.logs())).isEmptyDirectory();
            assertThat(node.find(WEB, "")).isNotEmpty().allMatch(notice -> notice.contains("were dropped"));
        }
    }

    @Test
    void keepsOnlyTheLastLinesWithAShareOfZero() throws IOException {
        try (ArchiveFixture off = new ArchiveFixture(directory.resolve("off"), "kept-logs-percent = 0")) {
            StoredObject pod = off.web("a");
            off.append(pod, "0.log", line(0, "one"));
            assertThat(off.find(WEB, "")).containsExactly("one");
            off.remove(pod);
            off.settle(ROOMY);

            assertThat(off.find(WEB, "")).isEmpty();
            assertThat(off.paths.lastLines()).isNotEmptyDirectory();
        }
        assertThatThrownBy(() -> new ArchiveFixture(directory, "kept-logs-percent = 51"))
                .hasMessageContaining("kept-logs-percent must be from 0 to 50, not 51");
    }

    @Test
    void keepsOnlyTheEndOfWhatANoisyPodLogs() throws IOException {
        StoredObject noisy = node.web("noisy");
        node.append(
                noisy, "0.log", line(1, "lost") + line(2, "x".repeat(16_000)).repeat(2200) + line(3, "end"));
        node.remove(noisy);
        removed("quiet", line(1, "quiet"));
        node.settle(ROOMY);

        assertThat(node.find(WEB, "until=" + at(1)))
                .containsExactly(
                        "Lines of pod noisy between 2026-01-01T00:00:01Z and 2026-01-01T00:00:02Z were dropped:"
                                + " it logged too fast, or its node had no room for them.",
                        "quiet");
        assertThat(node.find(WEB, "since=" + at(3))).containsExactly("end");
    }

    @Test
    void compressesAMebibyteASecondOfAPodAfterItsBurst() {
        KeptPod pod = new KeptPod("u", "shop", "a");
        assertThat(pod.spend(300 << 20, 200 << 20, at(0))).isEqualTo(200 << 20);
        assertThat(pod.spend(300 << 20, 200 << 20, at(10))).isEqualTo(10 << 20);
        assertThat(pod.spend(300 << 20, 200 << 20, at(5000))).isEqualTo(200 << 20);
    }

    @Test
    void takesRoomFromNoisyPodsAndChurningNamespacesFirst() {
        List<FairShares.Piece<String>> pieces = new ArrayList<>();
        pieces.add(new FairShares.Piece<>(List.of("shop", "web", "quiet"), 10, 0, "quiet"));
        pieces.add(new FairShares.Piece<>(List.of("blog", "db", "db"), 30, 0, "db"));
        for (int i = 1; i <= 100; i++) {
            pieces.add(new FairShares.Piece<>(List.of("shop", "web", "noisy"), 10, i, "noisy" + i));
            pieces.add(new FairShares.Piece<>(List.of("ci", "job" + i, "job" + i), 10, i, "job" + i));
        }

        assertThat(FairShares.beyond(pieces, 2040)).isEmpty();
        assertThat(FairShares.beyond(pieces, 240))
                .hasSize(180)
                .contains("noisy1", "job1")
                .doesNotContain("quiet", "db", "noisy100", "job100");
    }
}
