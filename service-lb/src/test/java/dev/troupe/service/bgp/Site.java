package dev.troupe.service.bgp;

import dev.troupe.testkit.HostProgram;
import java.util.ArrayList;
import java.util.List;

/** Namespaces on one link: the nodes 1 and 2, and the router 9. Machine n has 10.0.0.n and fd00::n on eth0. */
public final class Site implements AutoCloseable {
    public static final int ROUTER = 9;

    private static final List<Integer> MACHINES = List.of(1, 2, ROUTER);
    private static final int SWITCH = 0;

    public Site() {
        HostProgram.run("ip", "netns", "add", namespace(SWITCH));
        run(SWITCH, "ip link add br0 up type bridge mcast_snooping 0");
        for (int machine : MACHINES) {
            HostProgram.run("ip", "netns", "add", namespace(machine));
            run(machine, """
                ip link set lo up
                ip link add eth0 address 02:00:00:00:00:0%1$d type veth peer name port%1$d netns %2$s
                ip -n %2$s link set port%1$d master br0 up
                echo 0 >/proc/sys/net/ipv6/conf/eth0/accept_dad
                ip addr add 10.0.0.%1$d/24 dev eth0
                ip addr add fd00::%1$d/64 dev eth0 nodad
                ip link set eth0 up
                """.formatted(machine, namespace(SWITCH)));
        }
    }

    public String namespace(int machine) {
        return "lb-" + machine + "-" + ProcessHandle.current().pid();
    }

    /** Runs a script on a machine, and returns its output. */
    public String run(int machine, String script) {
        return HostProgram.run("ip", "netns", "exec", namespace(machine), "sh", "-ec", script);
    }

    /** No packet passes any more, and no machine sees its link go down. */
    public void silence(int machine) {
        run(SWITCH, "ip link set port" + machine + " nomaster");
    }

    /** Ends the {@link #silence}. */
    public void reconnect(int machine) {
        run(SWITCH, "ip link set port" + machine + " master br0");
    }

    @Override
    public void close() {
        List<Integer> all = new ArrayList<>(MACHINES);
        all.add(SWITCH);
        all.forEach(machine -> HostProgram.run("ip", "netns", "del", namespace(machine)));
    }
}
