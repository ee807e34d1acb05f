package dev.troupe.machine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.troupe.consistencytests.machine.Machines;
import dev.troupe.host.process.ProcessExit;
import dev.troupe.host.process.Subprocess;
import dev.troupe.testkit.HostProgram;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Debian 13 with its own kernel, in qemu, on the network of {@link Machines}. Without KVM the processor is emulated. */
final class VirtualMachine implements AutoCloseable {
    static final String ADDRESS = "192.168.133.80";

    /** The limit of one step; an emulated processor is slow. */
    static final Duration TIMEOUT = Duration.ofMinutes(25);

    /** The mitigations of processor flaws make an emulated processor several times slower. */
    private static final String KERNEL_OPTIONS = "root=/dev/vda ro quiet mitigations=off"
            + " systemd.show_status=false systemd.default_timeout_start_sec=15min"
            + " systemd.default_device_timeout_sec=15min";

    private final Guest guest;
    private final String lan;
    private final Path directory;
    private @Nullable Process qemu;

    /**
     * @param lan the namespace of the network
     * @param directory receives the disks and the console's log
     * @param files what the machine has in {@code /srv}
     */
    VirtualMachine(Guest guest, String lan, Path directory, Path files) {
        this.guest = guest;
        this.lan = lan;
        this.directory = directory;
        HostProgram.run("cp", "--sparse=always", guest.system.resolve("disk").toString(), file("disk"));
        HostProgram.run("mke2fs", "-q", "-t", "ext4", "-d", files.toString(), file("srv"), "2G");
        HostProgram.run("ip", "-n", lan, "tuntap", "add", "vm", "mode", "tap");
        HostProgram.run("ip", "-n", lan, "link", "set", "vm", "master", "br0", "up");
    }

    /** Starts a name server at the address of the network's router, which knows one name. */
    static Process startNameServer(String lan, int port, String name, String address) throws IOException {
        String command = "ip netns exec " + lan + " dnsmasq --keep-in-foreground --conf-file= --pid-file= --no-resolv"
                + " --no-hosts --local=/#/ --port=" + port + " --host-record=" + name + ',' + address;
        return new ProcessBuilder(command.split(" ")).start();
    }

    /** Turns it on; returns when systemd has started everything. */
    void start() throws IOException {
        List<String> command = new ArrayList<>(List.of("ip", "netns", "exec", lan));
        command.addAll(guest.qemu());
        // Two emulated cores would be slower than one on a busy host, because they wait for each other.
        command.addAll(List.of("-smp", "1", "-m", "3G"));
        command.addAll(
                List.of("-display", "none", "-monitor", "none", "-serial", "stdio", "-device", "virtio-rng-pci"));
        command.addAll(List.of("-netdev", "tap,id=lan,ifname=vm,script=no,downscript=no"));
        command.addAll(List.of("-device", "virtio-net-pci,netdev=lan,romfile="));
        command.addAll(List.of("-kernel", guest.system + "/vmlinuz", "-initrd", guest.system + "/initrd.img"));
        command.addAll(List.of("-append", KERNEL_OPTIONS + " console=" + guest.console));
        for (String disk : List.of("disk", "srv")) {
            command.addAll(List.of("-drive", "file=" + file(disk) + ",format=raw,if=virtio"));
        }
        qemu = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(
                        directory.resolve("console.log").toFile()))
                .start();
        awaitBootAfter("none");
    }

    /** Shuts down in order, and starts again. */
    void reboot() {
        String boot = run("cat /proc/sys/kernel/random/boot_id").strip();
        attempt("systemctl reboot");
        awaitBootAfter(boot);
    }

    private void awaitBootAfter(String earlierBoot) {
        await("the virtual machine has started")
                .atMost(TIMEOUT)
                .pollInterval(Duration.ofSeconds(3))
                .failFast("qemu has ended", () -> qemu == null || !qemu.isAlive())
                .untilAsserted(() -> assertThat(attempt("! grep -q " + earlierBoot
                                        + " /proc/sys/kernel/random/boot_id && systemctl is-system-running --wait")
                                .output()
                                .strip())
                        .isIn("running", "degraded"));
    }

    /** Runs a script as root, which must succeed; returns its output. */
    String run(String script) {
        Subprocess.Result result = attempt(script);
        assertThat(result.ok())
                .as("%s: exit code %d: %s", script, result.exitCode(), result.said())
                .isTrue();
        return result.output();
    }

    /** Runs a script as root, which may fail. Each call opens a new connection to SSH. */
    Subprocess.Result attempt(String script) {
        return ssh("root@" + ADDRESS, "set -e; " + script);
    }

    /** Runs a script at a terminal, which closes afterwards. The output has its errors too. */
    Subprocess.Result attemptAtTerminal(String user, String script) {
        Subprocess.Result result = ssh("-tt", user + '@' + ADDRESS, script);
        return new Subprocess.Result(result.exitCode(), result.output().replace("\r", ""), result.errors());
    }

    private Subprocess.Result ssh(String... arguments) {
        List<String> ssh = new ArrayList<>(List.of("ssh", "-F", "none", "-i", guest.system + "/key"));
        for (String option : List.of(
                "BatchMode=yes",
                "StrictHostKeyChecking=accept-new",
                "UserKnownHostsFile=" + file("known-hosts"),
                "KexAlgorithms=curve25519-sha256",
                "ConnectTimeout=60",
                "ServerAliveInterval=20",
                "LogLevel=error")) {
            ssh.addAll(List.of("-o", option));
        }
        ssh.addAll(List.of(arguments));
        return fromOutside("", ssh);
    }

    /** Runs a program of this host as a neighbour of the machine. */
    Subprocess.Result fromOutside(String input, List<String> command) {
        List<String> line = new ArrayList<>(List.of("nsenter", "--net=/run/netns/" + lan));
        line.addAll(command);
        try {
            return Subprocess.run(line, input, TIMEOUT);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The messages of its console and of its journal. */
    String logs() throws IOException {
        return Files.readString(directory.resolve("console.log"))
                + attempt("journalctl --merge --no-pager").output();
    }

    /** Ends it at once. What its kernel has not written to the disk is lost. */
    void cutPower() {
        if (qemu != null) {
            ProcessExit.await(qemu.destroyForcibly().toHandle(), TIMEOUT);
            qemu = null;
        }
    }

    private String file(String name) {
        return directory.resolve(name).toString();
    }

    @Override
    public void close() {
        cutPower();
    }
}
