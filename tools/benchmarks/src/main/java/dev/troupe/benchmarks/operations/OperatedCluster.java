package dev.troupe.benchmarks.operations;

import dev.troupe.consistencytests.machine.Machines;
import dev.troupe.consistencytests.machine.TestMachine;
import dev.troupe.host.process.Subprocess;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Control nodes from a package, with the site and the database. What an earlier run has set up is left as it is. */
record OperatedCluster(Machines machines, PrintStream log) {
    /** Only guards against a hang: copying a volume on a busy host takes many minutes. */
    static final Duration TIMEOUT = Duration.ofMinutes(Long.getLong("troupe.operations.timeout-minutes", 30));

    static final String ADMIN = "/etc/troupe/admin.conf";

    void install(@Nullable Path deb, String settings) throws IOException, InterruptedException {
        TestMachine first = machines.machine(1);
        String hosts = machines.all().stream()
                .map(each -> each.address() + " api.test\n")
                .collect(Collectors.joining());
        for (TestMachine machine : machines.all()) {
            if (deb != null && !Files.exists(machine.file(ADMIN))) {
                Files.copy(deb, machine.file("/srv/troupe.deb"), StandardCopyOption.REPLACE_EXISTING);
                Files.writeString(machine.file("/etc/hosts"), "127.0.0.1 localhost\n" + hosts);
                Files.writeString(machine.file("/etc/host.conf"), "multi on\n");
                machine.addLoopDevices();
                shell(machine, "dpkg --install --force-depends troupe.deb");
                String command = machine.equals(first)
                        ? "troupe init --control-plane-endpoint=api.test"
                        : shell(first, "troupe token create --control-plane --print-join-command");
                shell(machine, command + " --apiserver-advertise-address=" + machine.address());
                Files.writeString(machine.file("/etc/troupe/node.conf"), settings, StandardOpenOption.APPEND);
                shell(machine, "systemctl enable --now troupe");
            }
            awaitReady(machine);
        }
    }

    /** Returns the site's address. */
    String deploySite() throws IOException, InterruptedException {
        TestMachine first = machines.machine(1);
        if (kubectl("get ingress --output=name").isEmpty()) {
            OperationsImage.write(first.file("/srv/image.tar"));
            shell(first, "troupe image load --all image.tar");
            shell(
                    first,
                    "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=site.test"
                            + " -addext subjectAltName=DNS:site.test -keyout site.key -out site.crt");
            apply(kubectl("create secret tls site --dry-run=client --output=yaml --cert=" + certificate() + " --key="
                    + first.file("/srv/site.key")));
            apply(resource("site.yaml"));
        }
        String proxies = " service troupe-ingress --namespace=kube-system ";
        if (kubectl("get" + proxies + "--ignore-not-found").isEmpty()) {
            return first.address();
        }
        kubectl("patch" + proxies + "--patch={\"spec\":{\"type\":\"LoadBalancer\"}}");
        kubectl("wait" + proxies + "--for=jsonpath={.status.loadBalancer.ingress[0].ip}");
        return kubectl("get" + proxies + "--output=jsonpath={.status.loadBalancer.ingress[0].ip}");
    }

    Path certificate() {
        return machines.machine(1).file("/srv/site.crt");
    }

    CommitRecorder deployDatabase(double gigabytes) throws IOException, InterruptedException, SQLException {
        if (kubectl("get statefulset --output=name").isEmpty()) {
            setPolicy("backup=off");
            apply(resource("database.yaml")
                    .replace("$SIZE", Math.round(1.5 * gigabytes + 3) + "Gi")
                    .replace("$ADDRESS", CommitRecorder.ADDRESS));
        }
        await("the database answers", () -> CommitRecorder.isReachable(log));
        note("filling the database");
        return new CommitRecorder(gigabytes);
    }

    /** An annotation of the class reaches both claims at once. */
    void setPolicy(String annotation) throws InterruptedException {
        kubectl("annotate --overwrite storageclass/standard local.troupe.dev/" + annotation);
    }

    static String resource(String name) throws IOException {
        try (InputStream in = OperatedCluster.class.getResourceAsStream(name)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    void apply(String manifests) throws IOException, InterruptedException {
        kubectl("apply --filename=" + Files.writeString(machines.machine(1).file("/srv/apply.yaml"), manifests));
    }

    void awaitReady(TestMachine machine) throws InterruptedException {
        await(
                machine.name() + " is ready",
                () -> machine.attempt("test", "-e", "/run/troupe/ready").ok()
                        && kubectl(machine, "get --raw=/readyz").ok());
        kubectl("wait --for=condition=Ready node/" + machine.name());
        note(machine.name() + " is ready");
    }

    /** Waits until the cluster can lose a node again, and the site has all its pods and no old ones. */
    void awaitHealthy() throws InterruptedException {
        kubectl("rollout status deployment/site");
        await(
                "the site has three pods",
                () -> kubectl("get pods --selector=app=site --field-selector=status.phase=Running --output=name")
                                .lines()
                                .count()
                        == 3);
        await(
                "the cluster can lose a node",
                () -> running().attempt("troupe", "status").output().contains("survives the loss of 1"));
    }

    TestMachine machine(String node) {
        return machines.machine(Integer.parseInt(node.substring(1)));
    }

    TestMachine running() {
        return machines.all().stream().filter(TestMachine::hasPower).findFirst().orElseThrow();
    }

    /** Repeats a command until it succeeds, and returns its output. Spaces separate the arguments. */
    String kubectl(String arguments) throws InterruptedException {
        StringBuilder output = new StringBuilder();
        await("kubectl " + arguments + " succeeds", () -> {
            Subprocess.Result result = kubectl(running(), arguments);
            if (result.ok()) {
                output.append(result.output().strip());
            } else {
                note("kubectl " + arguments + ": " + result.said());
            }
            return result.ok();
        });
        return output.toString();
    }

    private static Subprocess.Result kubectl(TestMachine machine, String arguments) {
        return machine.kubectl(ADMIN, ("--server=https://" + machine.address() + ":6443 " + arguments).split(" "));
    }

    String shell(TestMachine machine, String script) throws IOException {
        note(machine.name() + ": " + script.strip());
        Subprocess.Result result = machine.attempt(TIMEOUT, "sh", "-ec", "cd /srv\n" + script);
        if (!result.ok()) {
            throw new IOException(machine.name() + ": " + script + " has failed: " + result.said());
        }
        return result.output().strip();
    }

    void note(String text) {
        log.println(Instant.now() + " " + text);
    }

    interface Condition {
        boolean holds() throws InterruptedException;
    }

    static void await(String what, Condition condition) throws InterruptedException {
        long began = System.nanoTime();
        while (!condition.holds()) {
            if (System.nanoTime() - began > TIMEOUT.toNanos()) {
                throw new IllegalStateException("timed out waiting until " + what);
            }
            Thread.sleep(Duration.ofSeconds(2));
        }
    }
}
