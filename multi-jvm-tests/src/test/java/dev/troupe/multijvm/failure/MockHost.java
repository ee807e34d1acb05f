package dev.troupe.multijvm.failure;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.consistencytests.fault.TestLogs;
import dev.troupe.consistencytests.machine.Machines;
import dev.troupe.host.file.FileTrees;
import dev.troupe.host.process.Subprocess;
import dev.troupe.kubectl.KubectlProgram;
import dev.troupe.multijvm.ClusterUnderTest;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** A host for a local cluster in {@code cluster}, with its own resolv.conf and {@code /run}, and a network that leads nowhere. */
final class MockHost implements AutoCloseable {
    /** It holds the namespaces until its input ends. All addresses of 192.0.2.0/24 are its own. */
    private static final String HOLDER = """
            ip link set lo up; ip addr add 192.0.2.1/24 dev lo
            mount -t tmpfs run /run
            mount -t sysfs -o X-mount.mkdir sysfs /run/sys
            for devices in class/net devices/virtual/net; do mount --bind /run/sys/$devices /sys/$devices; done
            resolver=$(readlink -m /etc/resolv.conf)
            [ -e "$resolver" ] || install -D /dev/null "$resolver"
            touch /run/resolv.conf; mount --bind /run/resolv.conf "$resolver"
            mount --make-rshared /
            echo ready; exec cat
            """;

    private static final String PROFILE = """
            cd "$1"; export HOME="$1" KUBECONFIG="$1/cluster/kubeconfig" JAVA_HOME="$2" TROUPE_BUILD=no
            launcher=$3 client=$4
            troupe() { "$launcher" "$@"; }
            kubectl() { "$client" "$@"; }
            # Runs a command in the node's network.
            node() { nsenter --net="$(echo /run/netns/*-node-1)" "$@"; }
            # serve ADDRESS PORT ANSWER: a name server with one answer for all names below vpn.test.
            serve() {
              dnsmasq --conf-file= --no-resolv --no-hosts --user=root --bind-interfaces --listen-address=$1 --port=$2 \\
                --local=/#/ --local-ttl=1 --address=/vpn.test/$3 --log-queries --log-facility="$PWD/queries-$1" --pid-file="$PWD/$1.pid"
            }
            """;

    private final Path directory = ClusterUnderTest.newDirectory();
    private final Path kubectl = KubectlProgram.matching();
    private final Process holder;

    MockHost() throws IOException, InterruptedException {
        holder = new ProcessBuilder("unshare", "--net", "--mount", "--propagation=private", "sh", "-ec", HOLDER)
                .redirectErrorStream(true)
                .start();
        assertThat(holder.inputReader().readLine()).isEqualTo("ready");
    }

    /** Runs a script with the functions of {@link #PROFILE}, which must succeed; returns its output. */
    String run(String script) throws IOException {
        Subprocess.Result result = attempt(script);
        assertThat(result.ok()).as("%s%n%s", script, result.said()).isTrue();
        return result.output();
    }

    Subprocess.Result attempt(String script) throws IOException {
        return Subprocess.run(
                List.of(
                        "nsenter",
                        "--target=" + holder.pid(),
                        "--net",
                        "--mount",
                        "bash",
                        "-ec",
                        PROFILE + script,
                        "host",
                        directory.toString(),
                        System.getProperty("java.home"),
                        Machines.CHECKOUT.resolve("troupe").toString(),
                        kubectl.toString()),
                "",
                Duration.ofMinutes(5));
    }

    /** Its devices, namespaces and packet rules, and the sockets of JVMs. */
    String network() throws IOException {
        return run("ip -br link; ip netns; nft list ruleset; ss -Hanp | sed -n /java/p");
    }

    @Override
    public void close() throws IOException {
        try {
            TestLogs.keep("cluster", directory.resolve("cluster"));
            run("cat *.pid | xargs -r kill; troupe down --purge --dir cluster");
            FileTrees.delete(directory);
        } finally {
            holder.destroy();
        }
    }
}
