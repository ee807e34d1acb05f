package dev.troupe.consistencytests.machine;

import dev.troupe.host.process.Subprocess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Machines on one isolated network. */
public final class Machines implements AutoCloseable {
    /** The checkout of these tests. */
    public static final Path CHECKOUT =
            Path.of(System.getProperty("troupe.home", "..")).toAbsolutePath().normalize();

    /** Why a class that starts machines runs alone. */
    public static final String NAMES = "the control groups of machines always have the same names";

    private static final String SUBNET = "192.168.133.";
    private static final int FIRST_ADDRESS = 81;

    private final String lan;
    private final Path disks;
    private final List<TestMachine> machines = new ArrayList<>();

    /** Starts machines with the names m1, m2 and so on. */
    public Machines(MachineSystem system, int count) throws IOException {
        this(system, count, Files.createTempDirectory(Path.of("/var/tmp"), "troupe-disks"), MachineLimits.NONE);
    }

    /** Adopts the machines that an earlier process has left in the directory {@code disks}, or creates them there. */
    public Machines(MachineSystem system, int count, Path disks, MachineLimits limits) throws IOException {
        this.disks = disks;
        lan = "troupe-lan-" + Integer.toHexString(disks.hashCode());
        if (!exists(lan)) {
            namespace(lan);
            onHost("ip", "-n", lan, "link", "add", "br0", "address", hardwareAddress(SUBNET + 1), "type", "bridge");
            onHost("ip", "-n", lan, "addr", "add", SUBNET + "1/24", "dev", "br0");
            onHost("ip", "-n", lan, "link", "set", "br0", "up");
        }
        for (int number = 1; number <= count; number++) {
            String host = lan + '-' + number;
            String address = SUBNET + (FIRST_ADDRESS + number - 1);
            TestMachine machine =
                    new TestMachine(system, "m" + number, address, host, disks.resolve("m" + number), limits);
            machines.add(machine);
            if (!machine.hasPower()) {
                plugIn(machine);
                machine.start();
            }
        }
    }

    static String onHost(String... command) {
        try {
            Subprocess.Result result = Subprocess.run(new ProcessBuilder(command), "", Duration.ofHours(1));
            if (!result.ok()) {
                throw new IllegalStateException(String.join(" ", command) + ": " + result.said());
            }
            return result.output();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static boolean exists(String namespace) {
        return Files.exists(Path.of("/run/netns", namespace));
    }

    private static String hardwareAddress(String address) {
        return "02:00:00:00:01:%02x".formatted(Integer.parseInt(address.substring(SUBNET.length())));
    }

    private void namespace(String name) {
        onHost("ip", "netns", "add", name);
        onHost("ip", "-n", name, "link", "set", "lo", "up");
    }

    /** The machine to which the router sends the packets for an address that it has used recently. */
    public TestMachine holderOf(String address) {
        String neighbour = onHost("ip", "-n", lan, "neighbour", "show", address);
        return machines.stream()
                .filter(machine -> neighbour.contains(hardwareAddress(machine.address())))
                .findAny()
                .orElseThrow(() -> new IllegalStateException("no machine answers for " + address));
    }

    /** Removes a machine's network. Otherwise the kernel answers and forwards packets for a machine that is off. */
    public void unplug(TestMachine machine) {
        if (exists(machine.namespace())) {
            onHost("ip", "-n", lan, "link", "del", machine.name());
            onHost("ip", "netns", "del", machine.namespace());
        }
    }

    /** Gives a machine that is off a new network, without the rules and connections of its last run. */
    public void plugIn(TestMachine machine) {
        String host = machine.namespace();
        String cable = machine.name();
        String address = machine.address();
        unplug(machine);
        namespace(host);
        onHost("ip", "-n", lan, "link", "add", cable, "type", "veth", "peer", "name", "eth0", "netns", host);
        onHost("ip", "-n", host, "link", "set", "eth0", "address", hardwareAddress(address));
        onHost("ip", "-n", lan, "link", "set", cable, "master", "br0", "up");
        onHost("ip", "-n", host, "addr", "add", address + "/24", "dev", "eth0");
        onHost("ip", "-n", host, "link", "set", "eth0", "up");
        onHost("ip", "-n", host, "route", "add", "default", "via", SUBNET + "1");
    }

    /** The network namespace with the bridge {@code br0}, which has the address of the machines' router. */
    public String lan() {
        return lan;
    }

    public List<TestMachine> all() {
        return List.copyOf(machines);
    }

    /** The machine with this number, from 1. */
    public TestMachine machine(int number) {
        return machines.get(number - 1);
    }

    @Override
    public void close() {
        machines.forEach(TestMachine::close);
        machines.forEach(this::unplug);
        onHost("ip", "netns", "del", lan);
        onHost("rm", "-rf", disks.toString());
    }
}
