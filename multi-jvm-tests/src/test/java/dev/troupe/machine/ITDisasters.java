package dev.troupe.machine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.troupe.consistencytests.machine.MachineSystem;
import dev.troupe.consistencytests.machine.Machines;
import dev.troupe.consistencytests.machine.TestMachine;
import dev.troupe.host.process.Subprocess;
import dev.troupe.kubectl.KubectlProgram;
import dev.troupe.multijvm.OwnCluster;
import dev.troupe.multijvm.Runbook;
import dev.troupe.testkit.HostProgram;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * Runs the commands of docs/operations/recovery.md for control nodes, on three machines with an announced endpoint. The tests share the
 * cluster, and each checks that the writes of all before it are still there. Pods are simulated, because these losses concern the
 * journal.
 */
@OwnCluster
@Isolated(Machines.NAMES)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Timeout(value = 15, unit = TimeUnit.MINUTES)
class ITDisasters {
    private static final String PAGE = "operations/recovery.md";
    private static final String ENDPOINT = "192.168.133.90";
    private static final String ADMIN = "/etc/troupe/admin.conf";
    private static final String DATA = "/var/lib/troupe/node";
    private static final String VOLUME = DATA + "/pods/volumes/pvc-orders";
    private static final String HEALTHY = "survives the loss of 1 control node";
    private static final Duration SOON = Duration.ofMinutes(3);
    private static final List<String> WRITTEN = new ArrayList<>(List.of("kube-root-ca.crt"));

    private static Machines machines;
    private static TestMachine m1;
    private static TestMachine m2;
    private static TestMachine m3;

    @BeforeAll
    static void start() throws Exception {
        machines = new Machines(MachineSystem.chosen(), 3);
        m1 = machines.machine(1);
        m2 = machines.machine(2);
        m3 = machines.machine(3);
        for (TestMachine machine : List.of(m1, m2, m3)) {
            ITMachines.installService(machine);
            // The nodes live for minutes and share this host, so the optimizing compiler would only delay their starts.
            Files.writeString(machine.file("/etc/default/troupe"), "JDK_JAVA_OPTIONS=-XX:TieredStopAtLevel=1\n");
            Files.copy(KubectlProgram.matching(), machine.file("/srv/kubectl"), StandardCopyOption.COPY_ATTRIBUTES);
        }
        // The first node is the hard case: its settings name no cluster to join.
        run(m1, "mkdir -p /mnt/backups " + DATA + "; mount -t tmpfs -o size=1g,mode=755 disk " + DATA);
        List<Runbook> setUp = Runbook.all("start/install.md", "Set it up");
        String said = setUp.getFirst()
                .with("init", "init" + options(m1) + " --set='troupe.backup.place=\"/mnt/backups\"'")
                .follow(shell(m1));
        String join = said.lines()
                .filter(line -> line.contains("troupe join ") && line.contains("--control-plane"))
                .findFirst()
                .orElseThrow();
        awaitOutput(m1, "kubectl get --raw /readyz", "ok");
        for (TestMachine machine : List.of(m2, m3)) {
            setUp.getLast()
                    .with(setUp.getLast().steps().getFirst().commands(), join + options(machine))
                    .follow(shell(machine));
        }
        assertHasAllWrites(m2);
        assertHasAllWrites(m3);
        awaitHealthy(m2);
    }

    @AfterAll
    static void stop() {
        machines.close();
    }

    @BeforeEach
    void begin(TestInfo test) {
        System.out.println(test.getDisplayName());
        write();
    }

    private static void write() {
        String name = "before-" + WRITTEN.size();
        awaitOutput(m2, "kubectl create configmap " + name + " || true; kubectl get configmap " + name, name);
        WRITTEN.add(name);
    }

    @Test
    @Order(1)
    void aDeletedKubeconfigComesBack() throws IOException {
        String before = Files.readString(m2.file(ADMIN));
        m2.run("rm", ADMIN);

        awaitOutput(m2, "cat " + ADMIN, before);
        assertThat(m2.run("stat", "--format=%a", ADMIN)).isEqualTo("600\n");
    }

    @Test
    @Order(2)
    void aFullDisk() {
        String process = run(m1, "systemctl show --property=MainPID --value troupe");
        run(m1, "mkdir -p " + DATA + "/backups; ! cat /dev/zero >" + DATA + "/backups/large");
        run(m2, "head -c 700000 /dev/urandom >large");
        await("the node cannot write any more").atMost(SOON).until(() -> {
            attempt(m2, "kubectl create configmap large-$$ --from-file=large --request-timeout=10s");
            return !run(m1, "systemctl show --property=MainPID --value troupe").equals(process);
        });
        write();

        List<Runbook> blocks = Runbook.all(PAGE, "A control node's disk is full");
        assertThat(blocks.getFirst().follow(shell(m1))).contains(DATA + "/backups");
        blocks.getLast().follow(shell(m1));

        assertWholeAgain(m1);
    }

    @Test
    @Order(3)
    void aLostDisk() {
        List<Runbook> blocks = Runbook.all(PAGE, "A control node's data is lost");
        m1.run("umount", "--lazy", DATA);
        blocks.getFirst().follow(shell(m1));
        write();
        blocks.getLast().follow(shell(m1));

        assertWholeAgain(m1);
    }

    @Test
    @Order(4)
    void aDamagedDatabase() {
        run(m3, "systemctl stop troupe; troupe reset --keep-data; rm " + DATA + "/database/data/global/pg_control");

        rejoin(m3, m2);

        assertWholeAgain(m3);
    }

    @Test
    @Order(5)
    void goingBackInTime() {
        String revision = run(m2, "kubectl create configmap early -o jsonpath={.metadata.resourceVersion}");
        WRITTEN.add("early");
        run(m2, "kubectl delete configmap early");
        run(m2, "systemctl stop troupe");
        run(m3, "systemctl stop troupe");

        Runbook.of(PAGE, "Go back in time").with("10m", revision).follow(shell(m1));
        awaitOutput(m1, "kubectl get --raw /readyz", "ok");
        for (TestMachine other : List.of(m2, m3)) {
            rejoin(other, m1);
            assertHasAllWrites(other);
        }

        awaitHealthy(m1);
    }

    /** The machine's volume stays. */
    private static void rejoin(TestMachine machine, TestMachine through) {
        writeVolume(machine);
        List<Runbook> blocks = Runbook.all(PAGE, "Join a control node again");
        awaitOutput(through, "kubectl get --raw /readyz", "ok");
        String join = blocks.getFirst().follow(shell(through)).strip();
        blocks.getLast()
                .with("troupe rejoin …", join.replace("troupe join", "troupe rejoin"))
                .follow(shell(machine));
        assertThat(run(machine, "cat " + VOLUME + "/orders")).isEqualTo("precious\n");
    }

    private static void writeVolume(TestMachine machine) {
        run(machine, "mkdir -p " + VOLUME + "; echo precious >" + VOLUME + "/orders");
    }

    @Test
    @Order(6)
    void aLostControlNode() throws IOException {
        lose(m3);
        awaitOutput(m2, "troupe status || true", "one more failure would stop the cluster");
        write();

        List<Runbook> blocks = Runbook.all(PAGE, "A control node is lost");
        String join = blocks.getFirst()
                .with("NAME", "m3")
                .follow(shell(m2))
                .lines()
                .filter(line -> line.startsWith("troupe join "))
                .findFirst()
                .orElseThrow();
        m3.start();
        writeVolume(m3);
        Runbook.of(PAGE, "A machine is lost, but not its disk")
                .with("troupe reset", "echo y | troupe reset")
                .with("troupe join …", join + options(m3))
                .with("NAME", "m3")
                .follow(shell(m3));

        assertWholeAgain(m3);
        assertThat(run(m3, "cat " + VOLUME + "/orders")).isEqualTo("precious\n");
    }

    @Test
    @Order(7)
    void aLostMajorityThatReturns() throws IOException {
        assertHasAllWrites(m1);
        lose(m2);
        lose(m3);

        List<Runbook> blocks = Runbook.all(PAGE, "The majority of the control nodes is lost");
        assertThat(blocks.get(0).follow(shell(m1))).contains("The log of m1 ends with term");
        assertThat(blocks.get(1).follow(shell(m1))).contains("Recovered up to revision");
        awaitOutput(m1, "kubectl get --raw /readyz", "ok");
        blocks.get(2).with("NAME…", "m2 m3").follow(shell(m1));
        assertThat(run(m1, "kubectl get nodes -o name")).isEqualTo("node/m1\n");
        assertHasAllWrites(m1);

        m1.run("systemctl", "stop", "troupe");
        for (TestMachine former : List.of(m2, m3)) {
            former.start();
            former.run("systemctl", "start", "troupe");
        }
        awaitOutput(m1, "kubectl get nodes -o name", "node/m3");
        m1.run("systemctl", "start", "troupe");
        assertGivesWay(m2);
        assertGivesWay(m3);
        awaitOutput(m1, "kubectl get nodes -o name | paste -s | grep -x node/m1", "node/m1");
        m2.run("systemctl", "stop", "troupe");
        m3.run("systemctl", "stop", "troupe");

        aControlNodeThatNeverStoppedGivesWay();
    }

    private static void aControlNodeThatNeverStoppedGivesWay() {
        awaitOutput(m1, "troupe backup list | tail -1 | grep -E ' 2[0-9]{12}$'", " 2");
        run(m1, "troupe backup key >backup.key");
        HostProgram.run(
                "cp", "-a", m1.file("/mnt/backups").toString(), m2.file("/mnt").toString());
        HostProgram.run(
                "cp", m1.file("/srv/backup.key").toString(), m2.file("/srv").toString());
        run(m2, "troupe reset --force");

        Runbook.of(PAGE, "All control nodes are lost")
                .with("init", "init --force" + options(m2))
                .follow(shell(m2));

        assertGivesWay(m1);
        awaitOutput(m3, "kubectl get nodes -o name", "node/m2");
        assertHasAllWrites(m2);
        assertThat(run(m2, "cat " + VOLUME + "/orders")).isEqualTo("precious\n");

        rejoin(m1, m2);
        assertHasAllWrites(m1);
    }

    /** It stops, and refuses its next start. */
    private static void assertGivesWay(TestMachine former) {
        awaitOutput(
                former, "journalctl -b -u troupe", "IllegalStateException: a cluster that was restored from this one");
        assertThat(former.run("ip", "address")).doesNotContain(ENDPOINT);
        assertThat(former.file(DATA + "/successor")).exists();
    }

    /** It starts no node when its power is back. */
    private static void lose(TestMachine machine) {
        machine.run("systemctl", "disable", "troupe");
        machine.cutPower();
    }

    private static void assertWholeAgain(TestMachine machine) {
        assertHasAllWrites(machine);
        awaitHealthy(machine);
    }

    private static void awaitHealthy(TestMachine machine) {
        awaitOutput(machine, "troupe status", HEALTHY);
    }

    /** Asks the machine's own API. */
    private static void assertHasAllWrites(TestMachine machine) {
        awaitOutput(
                machine,
                "kubectl get configmaps --request-timeout=10s --server=https://" + machine.address() + ":6443",
                WRITTEN.toArray(String[]::new));
    }

    private static void awaitOutput(TestMachine machine, String command, String... expected) {
        await(machine.name() + ": " + command)
                .atMost(SOON)
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofSeconds(2))
                .untilAsserted(() -> {
                    Subprocess.Result result = attempt(machine, command);
                    assertThat(result.output())
                            .as(() -> result.said()
                                    + '\n'
                                    + attempt(machine, "journalctl -b -u troupe -n 30")
                                            .output())
                            .contains(expected);
                });
        System.out.println(Instant.now() + " " + machine.name() + ": " + command);
    }

    /** The machines are slow, because they share one host. */
    private static String options(TestMachine machine) {
        return " --apiserver-advertise-address=" + machine.address()
                + " --runtime=simulated --set=troupe.timeout-scale=3";
    }

    private static Runbook.Shell shell(TestMachine machine) {
        return script ->
                machine.shellWithCheckout("kubectl() { /srv/kubectl --kubeconfig=" + ADMIN + " \"$@\"; }\n" + script);
    }

    private static String run(TestMachine machine, String commands) {
        return new Runbook(commands).follow(shell(machine));
    }

    private static Subprocess.Result attempt(TestMachine machine, String commands) {
        return new Runbook(commands).attempt(shell(machine));
    }
}
