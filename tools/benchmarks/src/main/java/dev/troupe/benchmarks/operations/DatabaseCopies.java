package dev.troupe.benchmarks.operations;

import dev.troupe.benchmarks.measure.Waiting;
import dev.troupe.consistencytests.machine.TestMachine;
import java.io.IOException;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/** Makes, checks and deletes the copies of the database's two volumes. */
record DatabaseCopies(OperatedCluster cluster) {
    private static final List<String> CLAIMS = List.of("data", "log");
    private static final long MAX_RSYNC_BYTES = 1_000_000_000;

    private static final String AMCHECK = "$(ls -v /usr/lib/postgresql/*/bin/pg_amcheck | tail -n 1) --install-missing"
            + " --heapallindexed --username=postgres --database=postgres --host=" + CommitRecorder.ADDRESS;

    /** One key serves the host and the user. sshd refuses an account whose password is locked. */
    private static final String START_SSHD = """
            [ -f $key ] || ssh-keygen -q -t ed25519 -N '' -f $key
            mkdir -p /run/sshd; usermod -p '*' root
            /usr/sbin/sshd -f /dev/null -h $key -o ListenAddress=$to:2222 -o AuthorizedKeysFile=$key.pub \
              -o StrictModes=no -o PasswordAuthentication=no -o PidFile=/run/rsync-sshd.pid
            """;

    private static final String RSYNC = """
            rsync -e "ssh -F none -p 2222 -i $key -o StrictHostKeyChecking=no -o UserKnownHostsFile=/dev/null" random $to:/srv/
            """;

    /** Only scheduled snapshots show both volumes at one instant. */
    void snapshot() throws InterruptedException {
        cluster.setPolicy("snapshots=every=1h,keep=1");
        OperatedCluster.await("both volumes have a snapshot", () -> {
            String ready = cluster.kubectl("get volumesnapshots --output=jsonpath={.items[?(@.status.readyToUse==true)]"
                    + ".spec.source.persistentVolumeClaimName}");
            return CLAIMS.stream().allMatch(ready::contains);
        });
    }

    void backUp() throws InterruptedException {
        cluster.setPolicy("backup=24h");
        OperatedCluster.await("both volumes have a backup", this::hasBackup);
    }

    /** Polls the target's files, because repeating {@code troupe backup volumes} would load the host. */
    private boolean hasBackup() {
        String list = "ls " + TestMachine.SHARED + "/*/volumes-complete | grep -x '[0-9a-f-]*'";
        return cluster.running().shell(list).output().lines().count() >= CLAIMS.size();
    }

    void deleteBackups() throws IOException, InterruptedException {
        end("Backup");
        for (TestMachine machine : cluster.machines().all()) {
            cluster.shell(machine, "rm -rf " + TestMachine.SHARED + "/*/volumes* /var/lib/troupe/node/volume-archive");
        }
    }

    /** Ends the policy {@code Backup} or {@code Standby}, and waits until its copies are gone. */
    void end(String purpose) throws InterruptedException {
        cluster.setPolicy(purpose.toLowerCase(Locale.ROOT) + "=off");
        OperatedCluster.await(
                "no copy is a " + purpose,
                () -> copies(purpose, "metadata.name").isEmpty());
    }

    void awaitStandbyUpdates(int count) throws InterruptedException {
        cluster.setPolicy("standby=30s");
        Set<String> seen = new HashSet<>();
        OperatedCluster.await("the standby copies are updated", () -> {
            List<String> times = copies("Standby", "status.contentTime");
            if (times.size() == CLAIMS.size() && times.getFirst().equals(times.getLast())) {
                seen.add(times.getFirst());
            }
            return seen.size() >= count;
        });
    }

    private List<String> copies(String purpose, String field) throws InterruptedException {
        String values = cluster.kubectl(
                "get volumecopies --output=jsonpath={.items[?(@.spec.purpose==\"" + purpose + "\")]." + field + '}');
        return values.isEmpty() ? List.of() : List.of(values.split(" +"));
    }

    /** @param seconds that the first transfer to the standby copies has taken */
    String compareWithRsync(TestMachine from, double seconds) throws IOException, InterruptedException, SQLException {
        long bytes = CommitRecorder.sizeBytes();
        long sample = Math.min(bytes, MAX_RSYNC_BYTES);
        cluster.note("the transfer of " + bytes + " bytes took " + seconds + " s");
        TestMachine to = cluster.machine(copies("Standby", "spec.nodeName").getFirst());
        String variables = "key=" + TestMachine.SHARED + "/rsync.key to=" + to.address() + '\n';
        cluster.shell(to, variables + START_SSHD);
        try {
            cluster.shell(from, "head -c " + sample + " /dev/urandom >random; sync random");
            long began = System.nanoTime();
            cluster.shell(from, variables + RSYNC);
            double peer = sample / 1e6 / Waiting.secondsSince(began);
            double rate = bytes / 1e6 / seconds;
            return String.format(Locale.ROOT, "%.0f MB/s, which is %.2f of rsync's %.0f MB/s", rate, rate / peer, peer);
        } finally {
            cluster.shell(from, "rm -f random");
            cluster.shell(to, "rm -f random; kill $(cat /run/rsync-sshd.pid)");
        }
    }

    String amcheck() throws IOException {
        cluster.shell(cluster.running(), AMCHECK);
        return "pg_amcheck passes";
    }
}
