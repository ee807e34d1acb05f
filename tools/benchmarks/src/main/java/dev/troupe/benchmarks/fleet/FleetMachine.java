package dev.troupe.benchmarks.fleet;

import dev.troupe.host.process.Subprocess;
import java.io.IOException;
import java.util.List;

/** A network namespace on the bridge of a local cluster, so that the workers have another address than other clients. */
final class FleetMachine implements AutoCloseable {
    /** A local cluster leaves this part of its subnet unused. */
    private static final String HOST_PART = "2";

    private final String namespace;
    private final String address;

    /**
     * @param bridge the name of the bridge, and of its namespace
     * @param neighbour the IPv4 address of a node
     */
    FleetMachine(String bridge, String neighbour) throws IOException {
        this.namespace = bridge + "-fleet";
        this.address = neighbour.substring(0, neighbour.lastIndexOf('.') + 1) + HOST_PART;
        Subprocess.output(List.of("sh", "-e"), """
                ip netns add %2$s
                ip -n %1$s link add fleet type veth peer name eth0 netns %2$s
                ip -n %1$s link set fleet master %1$s up
                ip -n %2$s addr add %3$s/24 dev eth0
                ip -n %2$s link set eth0 up
                ip -n %2$s link set lo up
                """.formatted(bridge, namespace, address));
    }

    String address() {
        return address;
    }

    /** The beginning of a command that runs there. */
    List<String> enter() {
        return List.of("nsenter", "--net=/run/netns/" + namespace);
    }

    @Override
    public void close() throws IOException {
        Subprocess.output("ip", "netns", "delete", namespace);
    }
}
