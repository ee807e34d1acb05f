package dev.troupe.vxlan.adapter;

import dev.troupe.host.process.Subprocess;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Whether this kernel can limit the traffic of a pod. The plugin's own errors do not name what it lacks. */
public final class TrafficShaping {
    private static final String INGRESS = "kubernetes.io/ingress-bandwidth";
    private static final String EGRESS = "kubernetes.io/egress-bandwidth";

    private static final Need BUCKET =
            new Need("the module sch_tbf", "tc qdisc add dev lo root tbf rate 1mbit burst 32k latency 25ms");
    private static final Need DEVICE = new Need("the module ifb", "ip link add name trial type ifb");
    private static final Need REDIRECT = new Need(
            "the modules sch_ingress, cls_u32 and act_mirred",
            "tc qdisc add dev lo ingress && tc filter add dev lo parent ffff: u32 match u32 0 0"
                    + " action mirred egress redirect dev lo");

    private final Trial trial;
    private final Set<Need> met = ConcurrentHashMap.newKeySet();

    private record Need(String modules, String commands) {}

    /** Runs shell commands in a new network namespace. */
    @FunctionalInterface
    interface Trial {
        Subprocess.Result run(String commands) throws IOException;
    }

    public TrafficShaping() {
        this(commands -> Subprocess.run("unshare", "--net", "sh", "-c", "PATH=$PATH:/usr/sbin:/sbin; " + commands));
    }

    TrafficShaping(Trial trial) {
        this.trial = trial;
    }

    /** Whether a pod with these annotations asks for a limit. */
    public static boolean isWanted(Map<String, String> annotations) {
        return annotations.containsKey(INGRESS) || annotations.containsKey(EGRESS);
    }

    /**
     * Tries what the limits of a pod need, unless it has worked before. Blocks.
     *
     * @throws IOException with what the kernel lacks
     */
    public void require(Map<String, String> annotations) throws IOException {
        boolean egress = annotations.containsKey(EGRESS);
        for (Need need : egress ? List.of(BUCKET, DEVICE, REDIRECT) : List.of(BUCKET)) {
            if (!met.contains(need)) {
                Subprocess.Result result = trial.run(need.commands());
                if (!result.ok()) {
                    throw new IOException("the annotation " + (egress ? EGRESS : INGRESS) + " needs " + need.modules()
                            + " in this node's kernel: " + result.said());
                }
                met.add(need);
            }
        }
    }
}
