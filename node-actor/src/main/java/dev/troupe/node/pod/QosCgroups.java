package dev.troupe.node.pod;

import dev.troupe.node.plan.config.CgroupNames;
import dev.troupe.node.plan.config.CgroupPlan;
import dev.troupe.node.usage.ControlGroupReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The control groups above those of the pods: the one of all pods of the node, and within it one for the Burstable and
 * one for the BestEffort pods. Weights count only between siblings, so these two compete with each Guaranteed pod.
 * Every method blocks.
 */
public final class QosCgroups {
    private final Path mount;
    private final String root;
    private final boolean unified;

    /**
     * @param mount where the cgroup file systems are, usually /sys/fs/cgroup
     * @param root the group of all pods, as {@code /troupe/node-1}
     */
    public QosCgroups(Path mount, String root) {
        this.mount = mount;
        this.root = root;
        this.unified = Files.exists(mount.resolve("cgroup.controllers"));
    }

    /** Gives the Burstable pods the weight of what they request together, and the BestEffort pods the least. */
    public void setWeights(long burstableMilliCpu) throws IOException {
        setWeight(CgroupNames.child(root, "burstable"), CgroupPlan.shares(burstableMilliCpu));
        setWeight(CgroupNames.child(root, "besteffort"), CgroupPlan.shares(0));
    }

    private void setWeight(String path, long shares) throws IOException {
        SystemdSlices.OF_HOST.weigh(path, shares, unified);
        if (unified) {
            PodCgroups.write(PodCgroups.createUnified(mount, path), "cpu.weight", PodCgroups.weight(shares));
        } else if (Files.isDirectory(mount.resolve("cpu"))) {
            PodCgroups.write(Files.createDirectories(inV1("cpu", path)), "cpu.shares", Long.toString(shares));
        }
    }

    /**
     * Limits the memory of all pods together.
     *
     * @param bytes 0 for no limit
     * @throws IOException also if the pods use more already: the kernel would kill some of them
     */
    public void limitMemory(long bytes) throws IOException {
        long used = new ControlGroupReader(mount).workingSetBytes(root);
        if (bytes > 0 && used > bytes) {
            throw new IOException("the pods use " + used + " bytes of memory, more than their limit of " + bytes);
        }
        SystemdSlices.OF_HOST.limitMemory(root, bytes);
        if (unified) {
            PodCgroups.write(
                    PodCgroups.createUnified(mount, root), "memory.max", bytes > 0 ? Long.toString(bytes) : "max");
        } else if (Files.isDirectory(mount.resolve("memory"))) {
            PodCgroups.write(
                    Files.createDirectories(inV1("memory", root)),
                    "memory.limit_in_bytes",
                    bytes > 0 ? Long.toString(bytes) : "-1");
        }
    }

    private Path inV1(String controller, String path) {
        return mount.resolve(controller).resolve(path.substring(1));
    }
}
