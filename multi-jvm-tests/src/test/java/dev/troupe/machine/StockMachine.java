package dev.troupe.machine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.consistencytests.machine.MachineSystem;
import dev.troupe.consistencytests.machine.Machines;
import dev.troupe.host.process.Subprocess;
import dev.troupe.kubectl.KubectlProgram;
import dev.troupe.multijvm.examples.PageCommand;
import dev.troupe.testkit.HostProgram;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;

/**
 * A machine as users have it, with cgroup v2, systemd-resolved, AppArmor, Docker, and a user whose sudo asks for a password.
 * That user has this build as a checkout in {@code ~/troupe}. The machine reaches only its own network, and its processor may
 * be emulated, so it gets the JDK and kubectl from this host, and compiles nothing.
 */
final class StockMachine implements AutoCloseable {
    /** Without sources, the launcher considers the checkout built. The mark {@code trained} stops it from making a cache. */
    private static final String PACK = """
            mkdir -p "$0/troupe/cli/target"
            cp -Rp "$1/troupe" "$1/packaging" "$0/troupe/"
            cp -RLp "$1/cli/target/program" "$0/troupe/cli/target/program"
            touch "$0/troupe/cli/target/built" "$0/troupe/cli/target/program/trained"
            cp -RLp "$2" "$0/jdk"
            cp "$3" "$0/kubectl"
            """;

    private static final String INSTALL = """
            ln -s /srv/jdk /opt/jdk; ln -s /srv/kubectl /usr/local/bin/
            chown -R user: /srv/troupe; mount --bind -o X-mount.mkdir /srv/troupe ~user/troupe
            """;

    private static final Pattern NOT_CONNECTED =
            Pattern.compile("connect timed out|header parser received no bytes|TLS handshake timeout");
    private static final int REPEATS = 4;

    private final Machines network;
    private final VirtualMachine vm;
    private final Path log;

    /**
     * @param directory receives the disks
     * @param log receives the machine's journal and the logs of a local cluster at the end
     */
    StockMachine(Path directory, Path log) throws IOException, InterruptedException {
        this.log = log;
        Guest.X86_64.makeSystem();
        Path files = directory.resolve("files");
        HostProgram.run(
                "sh",
                "-ec",
                PACK,
                files.toString(),
                Machines.CHECKOUT.toString(),
                System.getProperty("java.home"),
                KubectlProgram.matching().toString());
        network = new Machines(MachineSystem.chosen(), 0);
        try {
            vm = new VirtualMachine(Guest.X86_64, network.lan(), directory, files);
        } catch (RuntimeException | AssertionError e) {
            network.close();
            throw e;
        }
    }

    /** Turns it on, and checks that it is what this class promises. */
    void start() throws IOException {
        vm.start();
        vm.run(INSTALL);
        assertThat(vm.run("""
                stat -fc %T /sys/fs/cgroup; aa-enabled; grep ^nameserver /etc/resolv.conf
                systemctl is-active docker; iptables -S FORWARD
                """))
                .startsWith("cgroup2fs\nYes\nnameserver 127.0.0.53\nactive\n-P FORWARD DROP\n")
                .contains("-j DOCKER-USER");
        assertThat(type("env sudo --non-interactive true").output()).contains("a password is required");
    }

    /** The machine as root sees it. */
    VirtualMachine vm() {
        return vm;
    }

    /** The namespace of its network, for the servers of a test. */
    String lan() {
        return network.lan();
    }

    /** Types a line at a new terminal of the user, in the checkout, and the password if it begins with sudo. Exported variables last. */
    Subprocess.Result type(String line) {
        String password = line.startsWith("sudo ") ? "echo user | sudo --stdin --validate &>/dev/null" : "";
        return vm.attemptAtTerminal("user", """
                cd troupe; touch ~/variables; . ~/variables; set -o pipefail
                %s
                %s
                code=$?; export -p >~/variables; exit $code
                """.formatted(password, line));
    }

    /** Types the commands of a page, and compares their output and exit codes with it. */
    void follow(String page) throws IOException, InterruptedException {
        PageCommand.follow(page, this::typeUntilConnected, VirtualMachine.TIMEOUT);
    }

    /** On an emulated processor, a JVM's first TLS handshake can take longer than either side waits. */
    private Subprocess.Result typeUntilConnected(String line) {
        Subprocess.Result result = type(line);
        for (int i = 0;
                i < REPEATS
                        && !result.ok()
                        && NOT_CONNECTED.matcher(result.output()).find();
                i++) {
            System.out.println("repeats " + line + " after " + result.output());
            result = type(line);
        }
        return result;
    }

    @Override
    public void close() throws IOException {
        try (network;
                vm) {
            Files.writeString(
                    log,
                    vm.logs()
                            + vm.attempt("cat ~user/troupe/.troupe/*/node.log").output());
        }
    }
}
