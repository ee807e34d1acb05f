package dev.troupe.apicommands.upgrade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.protocol.history.JournalMembers;
import dev.troupe.protocol.node.PackageFormat;
import dev.troupe.protocol.node.UpgradeRequest;
import dev.troupe.protocol.node.UpgradeStatus;
import dev.troupe.protocol.node.UpgradeStatus.Job;
import dev.troupe.protocol.node.UpgradeStatus.Phase;
import dev.troupe.testkit.ManualClock;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Three control nodes, of which c1 leads, and the worker a. */
class RollingUpgradeTest {
    private static final String DIGEST = "a".repeat(64);
    private static final UpgradeRequest REQUEST = new UpgradeRequest(DIGEST, false, false, 60);

    private static final PackageFile AMD = new PackageFile(Path.of("troupe_1_amd64.deb"), PackageFormat.DEB, DIGEST);
    private static final PackageFile ARM =
            new PackageFile(Path.of("troupe_1_arm64.deb"), PackageFormat.DEB, "b".repeat(64));

    private final Cluster cluster = new Cluster();
    private List<PackageFile> files = List.of(new PackageFile(Path.of("new.deb"), PackageFormat.DEB, DIGEST));

    private void run(boolean rollback, String... nodes) throws IOException {
        ManualClock clock = new ManualClock();
        new RollingUpgrade(
                        cluster,
                        files,
                        new UpgradeRequest(DIGEST, rollback, false, 60),
                        new UpgradeProgress(_ -> {}, clock, clock::advance))
                .run(List.of(nodes));
    }

    @Test
    void controlNodesComeFirstAndGoBackLast() throws IOException {
        run(false);
        run(true);
        assertThat(cluster.restarts).containsExactly("c2", "c3", "c1", "a", "a", "c2", "c3", "c1");
        assertThat(cluster.upgraded).isEmpty();
    }

    @Test
    void stopsAtTheFirstFailureAndContinuesThere() throws IOException {
        cluster.failing = "c3";
        assertThatThrownBy(() -> run(false))
                .hasMessageContainingAll("stopped at c3: the cause", "gone back", "have the package: c2.");
        cluster.failing = "";
        run(false);
        assertThat(cluster.restarts).containsExactly("c2", "c3", "c3", "c1", "a");
    }

    @Test
    void continuesTheJobOfAnInterruptedCommand() throws IOException {
        cluster.jobs.put("c2", new Job("first", REQUEST, Phase.PREPARED, ""));
        run(false, "c2");
        assertThat(cluster.jobs).containsExactly(Map.entry("c2", new Job("first", REQUEST, Phase.DONE, "the cause")));
    }

    @Test
    void aRetiredNodeIsRefusedBeforeAnythingChanges() {
        cluster.retired = "a";
        assertThatThrownBy(() -> run(false))
                .hasMessageContainingAll(
                        "run a Troupe older than 0.5.0: a.",
                        "Stop all nodes",
                        "or upgrade node by node to 0.5.0 first",
                        "Nothing was changed");
        assertThatThrownBy(() -> run(false, "c2")).hasMessageContaining("run a Troupe older than 0.5.0: a.");
        assertThat(cluster.jobs).isEmpty();
    }

    @Test
    void aRetiredNodeThatIsAwayCanBeLeftOut() throws IOException {
        cluster.retired = "a";
        cluster.away = "a";
        assertThatThrownBy(() -> run(false)).hasMessageContaining("run a Troupe older than 0.5.0: a.");
        run(false, "c1", "c2", "c3");
        assertThat(cluster.restarts).containsExactly("c2", "c3", "c1");
    }

    @Test
    void noNodeGoesBackToARetiredVersion() throws IOException {
        cluster.previousVersion = "0.4.0";
        run(false);
        assertThatThrownBy(() -> run(true))
                .hasMessageContainingAll(
                        "a would go back to 0.4.0", "Stop all nodes", "go back to 0.5.0 first", "Nothing was changed");
        assertThat(cluster.upgraded).hasSize(4);
    }

    @Test
    void eachProcessorGetsItsPackageAndLeavesIt() throws IOException {
        cluster.arm = Set.of("c3", "a");
        files = List.of(AMD, ARM);
        run(false);
        assertThat(cluster.upgraded)
                .isEqualTo(Map.of("c1", AMD.sha256(), "c2", AMD.sha256(), "c3", ARM.sha256(), "a", ARM.sha256()));
        assertThat(cluster.sent)
                .as("c3 tries its package before c2 restarts")
                .containsExactly(
                        "c3 " + ARM.path(),
                        "c2 " + AMD.path(),
                        "c3 " + ARM.path(),
                        "c1 " + AMD.path(),
                        "a " + ARM.path());
        run(true);
        assertThat(cluster.upgraded).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        troupe_1_amd64.deb                           | a needs a Debian package for arm64
        troupe_1_arm64.deb                           | c2 needs a Debian package for amd64
        troupe_1_amd64.deb troupe-1-1.aarch64.rpm    | a needs a Debian package for arm64
        troupe_1_amd64.deb troupe_1_arm64.deb my.deb | several packages fit c2: troupe_1_amd64.deb my.deb
        """)
    void aNodeWithoutItsOnePackageIsFoundBeforeAnythingIsSent(String names, String said) {
        cluster.arm = Set.of("a");
        files = Stream.of(names.split(" "))
                .map(name -> new PackageFile(
                        Path.of(name), name.endsWith("rpm") ? PackageFormat.RPM : PackageFormat.DEB, DIGEST))
                .toList();
        assertThatThrownBy(() -> run(false)).hasMessageContainingAll(said, "Nothing was changed");
        assertThat(cluster.sent).isEmpty();
    }

    @Test
    void aSystemOnWhichThePackageDoesNotRunIsFoundBeforeAnyRestart() {
        cluster.oldSystem = "a";
        assertThatThrownBy(() -> run(false))
                .hasMessageContainingAll("a refuses new.deb: it needs glibc 2.38", "Nothing was changed");
        assertThat(cluster.restarts).isEmpty();
    }

    @Test
    void continuesTheTrialOfAnInterruptedCommand() throws IOException {
        cluster.arm = Set.of("c3");
        cluster.jobs.put("c3", new Job("trial", REQUEST, Phase.PREPARED, ""));
        run(false);
        assertThat(cluster.restarts).containsExactly("c2", "c3", "c1", "a");
    }

    @Test
    void theMajorityIsKept() {
        cluster.tolerated = 0;
        assertThatThrownBy(() -> run(false)).hasMessageContaining("without c2 the journal has no majority");
        assertThat(cluster.statusOf("c2").busy()).isFalse();

        cluster.tolerated = 1;
        cluster.jobs.put("c3", new Job("other", REQUEST, Phase.INSTALLING, ""));
        assertThatThrownBy(() -> run(false, "c2")).hasMessageContaining("c3 is being upgraded too");
        assertThat(cluster.restarts).isEmpty();
    }

    private static final class Cluster implements UpgradeNodes {
        final Map<String, Job> jobs = new HashMap<>();
        final Map<String, String> upgraded = new HashMap<>();
        final List<String> sent = new ArrayList<>();
        Set<String> arm = Set.of();
        String oldSystem = "";
        final List<String> restarts = new ArrayList<>();
        String failing = "";
        String retired = "";
        String away = "";
        String previousVersion = "0.5.0";
        int tolerated = 1;
        private int silentAnswers;

        /** Nothing answers for a while after a restart. */
        private void answer() throws IOException {
            if (silentAnswers > 0) {
                silentAnswers--;
                throw new IOException("nothing answers");
            }
        }

        @Override
        public List<Node> nodes() throws IOException {
            answer();
            return List.of("a", "c1", "c2", "c3").stream()
                    .map(name -> new Node(
                            name,
                            name.startsWith("c"),
                            !name.equals(away),
                            arm.contains(name) ? "arm64" : "amd64",
                            name.equals(oldSystem) ? "Debian 12" : "Debian 13",
                            name.equals(retired)))
                    .toList();
        }

        @Override
        public Optional<JournalMembers> journal() {
            return Optional.of(new JournalMembers(
                    1,
                    tolerated,
                    List.of(
                            new JournalMembers.Member("c1", "", JournalMembers.LEADER, true, 0L),
                            new JournalMembers.Member("c2", "", JournalMembers.FOLLOWER, true, 0L),
                            new JournalMembers.Member("c3", "", JournalMembers.FOLLOWER, tolerated > 0, 0L))));
        }

        @Override
        public List<String> failingParts(String node) {
            return List.of();
        }

        @Override
        public UpgradeStatus status(String node) throws IOException {
            answer();
            return statusOf(node);
        }

        UpgradeStatus statusOf(String node) {
            return new UpgradeStatus(
                    PackageFormat.DEB,
                    "",
                    upgraded.getOrDefault(node, ""),
                    upgraded.containsKey(node),
                    previousVersion,
                    jobs.get(node));
        }

        @Override
        public UpgradeStatus begin(String node, UpgradeRequest request, Path file) throws IOException {
            sent.add(node + " " + file);
            boolean runs = !node.equals(oldSystem);
            jobs.put(
                    node,
                    new Job("job", request, runs ? Phase.PREPARED : Phase.REFUSED, runs ? "" : "it needs glibc 2.38"));
            return status(node);
        }

        @Override
        public void proceed(String node, String job) {
            restarts.add(node);
            silentAnswers = 20;
            if (!node.equals(failing) && upgraded.remove(node) == null) {
                upgraded.put(
                        node, Objects.requireNonNull(jobs.get(node)).order().sha256());
            }
            end(node, node.equals(failing) ? Phase.RETURNED : Phase.DONE);
        }

        @Override
        public void cancel(String node, String job) {
            end(node, Phase.REFUSED);
        }

        private void end(String node, Phase phase) {
            jobs.computeIfPresent(node, (_, job) -> new Job(job.id(), job.order(), phase, "the cause"));
        }
    }
}
