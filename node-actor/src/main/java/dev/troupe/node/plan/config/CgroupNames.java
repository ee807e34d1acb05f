package dev.troupe.node.plan.config;

import java.nio.file.Path;

/**
 * The paths of control groups for both drivers. A group whose name ends in {@code .slice} is systemd's, and so are all below it:
 * {@code /troupe/node-1/burstable} corresponds to {@code /troupe.slice/troupe-node_1.slice/troupe-node_1-burstable.slice}.
 * watchdog.sh forms the same names.
 */
public final class CgroupNames {
    private static final String SLICE = ".slice";

    private CgroupNames() {}

    public static boolean isSlice(String group) {
        return group.endsWith(SLICE);
    }

    /** The slice that corresponds to a plain path; empty for an empty one. */
    public static String asSlice(String group) {
        if (group.isEmpty() || isSlice(group)) {
            return group;
        }
        String slice = "";
        for (Path part : Path.of(group)) {
            slice = slice.isEmpty() ? "/" + part.toString().replace('-', '_') + SLICE : child(slice, part.toString());
        }
        return slice;
    }

    /** A group within another. In the name of a slice, dashes separate the levels. */
    public static String child(String parent, String name) {
        if (!isSlice(parent)) {
            return parent + '/' + name;
        }
        String unit = unit(parent);
        return parent + '/' + unit.substring(0, unit.length() - SLICE.length()) + '-' + name.replace('-', '_') + SLICE;
    }

    /** systemd's name of a slice. */
    public static String unit(String slice) {
        return slice.substring(slice.lastIndexOf('/') + 1);
    }

    /**
     * The group that the runtime gives a container.
     *
     * @param containerId the id as in a pod's status, such as {@code cri-o://3f9a…}
     */
    public static String container(String pod, String containerId) {
        String id = containerId.substring(containerId.lastIndexOf('/') + 1);
        String prefix = containerId.startsWith("cri-o:") ? "crio-" : isSlice(pod) ? "cri-containerd-" : "";
        return pod + '/' + prefix + id + (isSlice(pod) ? ".scope" : "");
    }
}
