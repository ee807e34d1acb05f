package dev.troupe.benchmarks.operations;

import dev.troupe.consistencytests.machine.TestMachine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Locale;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** What an operator does to the cluster, as the manual describes it, and what befalls the cluster. */
record OperatorSteps(
        OperatedCluster cluster,
        DatabaseCopies volumes,
        Ageing ageing,
        String siteAddress,
        @Nullable Path upgrade) {
    private static final Duration REST = Duration.ofSeconds(15);
    private static final Duration POWER_OFF = Duration.ofSeconds(30);

    /** In the default order. The standby copy comes late, because it stays and affects the steps after it. */
    enum Step {
        REST,
        AGE,
        RESTART,
        KILL,
        ROLLOUT,
        REBOOT,
        POWER_CUT,
        DRAIN,
        UPGRADE,
        ROLLBACK,
        RESTART_DATABASE,
        SNAPSHOT,
        UNDO,
        BACKUP,
        RESTORE,
        DRAIN_DATABASE,
        TRANSFER,
        STANDBY,
        PROMOTE;

        boolean needsDatabase() {
            return compareTo(RESTART_DATABASE) >= 0;
        }

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    /** Does what a step needs, but what does not count for it. */
    void prepare(Step step) throws IOException, InterruptedException {
        for (TestMachine machine : cluster.machines().all()) {
            if ((step == Step.BACKUP || step == Step.RESTORE)
                    && !machine.shell("grep ^troupe.backup.place /etc/troupe/node.conf")
                            .ok()) {
                cluster.shell(
                        machine, "echo 'troupe.backup.place = \"" + TestMachine.SHARED + "\"' >>/etc/troupe/node.conf");
                restart(machine, "systemctl restart troupe");
            }
        }
        switch (step) {
            case UNDO -> volumes.snapshot();
            case BACKUP -> volumes.deleteBackups();
            case RESTORE -> volumes.backUp();
            case TRANSFER -> volumes.end("Standby");
            case STANDBY, PROMOTE -> volumes.awaitStandbyUpdates(1);
            default -> {}
        }
    }

    /** Checks the outcome of a step that was performed in so many seconds, and returns a remark for its row. */
    String check(Step step, TestMachine target, double seconds) throws IOException, InterruptedException, SQLException {
        if (step == Step.DRAIN_DATABASE && target(step).equals(target)) {
            throw new IOException("the volumes have not moved: " + cluster.kubectl("get volumeoperations"));
        }
        return switch (step) {
            case UPGRADE, ROLLBACK -> cluster.shell(target, "troupe --version").strip();
            case UNDO, RESTORE, PROMOTE -> volumes.amcheck();
            case TRANSFER -> volumes.compareWithRsync(target, seconds);
            default -> "";
        };
    }

    /** Frees the disk, also after a failure. A backup stays for the step restore, and standby copies stay for promote. */
    void cleanUp(Step step) throws IOException, InterruptedException {
        if (step.needsDatabase()) {
            cluster.note(cluster.kubectl("get volumeoperations,volumecopies"));
            cluster.setPolicy("snapshots=off");
            cluster.kubectl("delete volumeoperations,volumesnapshots --all");
        }
        if (step == Step.RESTORE) {
            volumes.deleteBackups();
        }
        if (step == Step.RESTORE || step == Step.PROMOTE) {
            troupe("volume orphans | awk 'NR > 1 {print $1}' | xargs -r troupe volume remove");
        }
    }

    /** The node of the database for steps that concern it, and otherwise the node that holds the site's address. */
    TestMachine target(Step step) throws InterruptedException {
        if (!step.needsDatabase()) {
            return cluster.machines().holderOf(siteAddress);
        }
        return cluster.machine(cluster.kubectl("get pod database-0 --output=jsonpath={.spec.nodeName}"));
    }

    void perform(Step step, TestMachine target) throws IOException, InterruptedException {
        switch (step) {
            case REST -> Thread.sleep(REST);
            case AGE -> ageing.run();
            case RESTART -> {
                for (TestMachine machine : cluster.machines().all()) {
                    restart(machine, "systemctl restart troupe");
                }
            }
            case KILL -> restart(target, "rm /run/troupe/ready; systemctl kill --kill-who=main --signal=KILL troupe");
            case ROLLOUT -> cluster.kubectl("rollout restart deployment/site");
            case REBOOT -> {
                target.powerOff();
                powerOn(target);
            }
            case POWER_CUT -> {
                cutPower(target);
                Thread.sleep(POWER_OFF);
                powerOn(target);
            }
            case DRAIN, DRAIN_DATABASE -> {
                try {
                    cluster.kubectl("drain --ignore-daemonsets " + target.name());
                } finally {
                    cluster.kubectl("uncordon " + target.name());
                }
            }
            case UPGRADE -> withPackage(target, "troupe upgrade apply");
            case ROLLBACK -> withPackage(target, "troupe upgrade rollback");
            case RESTART_DATABASE -> cluster.kubectl("delete pod database-0");
            case SNAPSHOT -> volumes.snapshot();
            case UNDO ->
                troupe("undo -n default --volumes --yes --to=" + Instant.now().truncatedTo(ChronoUnit.SECONDS));
            case BACKUP -> volumes.backUp();
            case RESTORE -> {
                troupe("volume restore pvc/data --yes");
                cluster.setPolicy("backup=off");
            }
            case TRANSFER -> volumes.awaitStandbyUpdates(1);
            case STANDBY -> volumes.awaitStandbyUpdates(3);
            case PROMOTE -> promote(target);
        }
    }

    private void withPackage(TestMachine machine, String command) throws IOException {
        Files.copy(Objects.requireNonNull(upgrade), machine.file("/srv/new.deb"), StandardCopyOption.REPLACE_EXISTING);
        cluster.note(cluster.shell(machine, command + " new.deb 2>&1"));
    }

    private void restart(TestMachine machine, String command) throws IOException, InterruptedException {
        cluster.shell(machine, command);
        cluster.awaitReady(machine);
        cluster.awaitHealthy();
    }

    private void cutPower(TestMachine machine) {
        cluster.machines().unplug(machine);
        cluster.note(machine.name() + " has lost power");
        machine.cutPower();
    }

    private void powerOn(TestMachine machine) throws IOException, InterruptedException {
        cluster.note(machine.name() + " boots");
        cluster.machines().plugIn(machine);
        machine.start();
        cluster.awaitReady(machine);
    }

    private void troupe(String arguments) throws IOException {
        cluster.note(cluster.shell(cluster.running(), "troupe " + arguments + " 2>&1"));
    }

    private void promote(TestMachine machine) throws IOException, InterruptedException {
        String taint = "taint --overwrite node " + machine.name() + " node.kubernetes.io/out-of-service=true:NoExecute";
        cutPower(machine);
        cluster.kubectl(taint);
        try {
            troupe("volume promote pvc/data --yes");
            cluster.setPolicy("standby=off");
            OperatedCluster.await("the database answers", () -> CommitRecorder.isReachable(cluster.log()));
        } finally {
            powerOn(machine);
            cluster.kubectl(taint + '-');
        }
    }
}
