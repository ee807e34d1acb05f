package dev.troupe.benchmarks.operations;

import dev.troupe.consistency.machine.TestMachine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.HashSet;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** What an operator does to the cluster, as the manual describes it, and what befalls the cluster. */
record OperatorSteps(
        OperatedCluster cluster,
        String siteAddress,
        @Nullable Path upgrade) {
    private static final Duration REST = Duration.ofSeconds(15);
    private static final Duration POWER_OFF = Duration.ofSeconds(30);
    private static final String ANNOTATE = "annotate --overwrite pvc/data local.troupe.dev/";

    /** In the default order. The standby copy comes late, because it stays and affects the steps after it. */
    enum Step {
        REST,
        RESTART,
        KILL,
        ROLLOUT,
        REBOOT,
        POWER_CUT,
        DRAIN,
        UPGRADE,
        SNAPSHOT,
        BACKUP,
        DRAIN_DATABASE,
        STANDBY,
        PROMOTE;

        boolean needsDatabase() {
            return compareTo(SNAPSHOT) >= 0;
        }

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    /** Does what a step needs, but what does not count for it. */
    void prepare(Step step) throws IOException, InterruptedException {
        for (TestMachine machine : cluster.machines().all()) {
            if (step == Step.BACKUP
                    && !machine.shell("grep ^troupe.backup.place /etc/troupe/node.conf")
                            .ok()) {
                cluster.shell(
                        machine, "echo 'troupe.backup.place = \"" + TestMachine.SHARED + "\"' >>/etc/troupe/node.conf");
                restart(machine, "systemctl restart troupe");
            }
        }
        if (step == Step.PROMOTE) {
            awaitStandbyUpdates(1);
        }
    }

    /** The node of the database for steps that concern it, and otherwise the node that holds the site's address. */
    TestMachine target(Step step) throws InterruptedException {
        if (!step.needsDatabase()) {
            return cluster.machines().holderOf(siteAddress);
        }
        String node = cluster.kubectl("get pod database-0 --output=jsonpath={.spec.nodeName}");
        return cluster.machines().machine(Integer.parseInt(node.substring(1)));
    }

    void perform(Step step, TestMachine target) throws IOException, InterruptedException {
        switch (step) {
            case REST -> Thread.sleep(REST);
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
                cluster.kubectl("drain --ignore-daemonsets " + target.name());
                cluster.kubectl("uncordon " + target.name());
            }
            case UPGRADE -> {
                Files.copy(
                        Objects.requireNonNull(upgrade),
                        target.file("/srv/new.deb"),
                        StandardCopyOption.REPLACE_EXISTING);
                cluster.note(cluster.shell(target, "troupe upgrade apply new.deb 2>&1"));
            }
            case SNAPSHOT -> snapshot();
            case BACKUP -> backUp(target);
            case STANDBY -> awaitStandbyUpdates(3);
            case PROMOTE -> promote(target);
        }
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

    private void snapshot() throws IOException, InterruptedException {
        cluster.apply("""
                apiVersion: snapshot.storage.k8s.io/v1
                kind: VolumeSnapshot
                metadata: {name: data}
                spec: {source: {persistentVolumeClaimName: data}}
                """);
        cluster.kubectl("wait volumesnapshot/data --for=jsonpath={.status.readyToUse}=true --timeout=3m");
        cluster.kubectl("delete volumesnapshot/data --ignore-not-found");
    }

    /** Looks at restic's files, because repeating {@code troupe backup volumes} would load the host. */
    private void backUp(TestMachine machine) throws InterruptedException {
        String list = "find " + TestMachine.SHARED + " -path '*/snapshots/*'";
        String before = machine.shell(list).output();
        cluster.kubectl(ANNOTATE + "backup=" + (before.isEmpty() ? "24h" : "1m"));
        OperatedCluster.await(
                "the volume has a new backup",
                () -> !machine.shell(list).output().equals(before));
        cluster.kubectl(ANNOTATE + "backup=off");
    }

    private void awaitStandbyUpdates(int count) throws InterruptedException {
        cluster.kubectl(ANNOTATE + "standby=30s");
        Set<String> times = new HashSet<>(Set.of(""));
        OperatedCluster.await("the standby copy is updated", () -> {
            times.add(cluster.kubectl(
                    "get volumecopies --output=jsonpath={.items[?(@.spec.purpose==\"Standby\")].status.contentTime}"));
            return times.size() > count;
        });
    }

    private void promote(TestMachine machine) throws IOException, InterruptedException {
        String taint = "taint --overwrite node " + machine.name() + " node.kubernetes.io/out-of-service=true:NoExecute";
        cutPower(machine);
        cluster.kubectl(taint);
        cluster.note(cluster.shell(cluster.running(), "troupe volume promote pvc/data --yes"));
        OperatedCluster.await("the database answers", () -> CommitRecorder.isReachable(cluster.log()));
        powerOn(machine);
        cluster.kubectl(taint + '-');
    }
}
