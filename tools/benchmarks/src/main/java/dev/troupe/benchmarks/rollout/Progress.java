package dev.troupe.benchmarks.rollout;

import dev.troupe.benchmarks.client.WatchLines;
import java.util.HashMap;
import java.util.Map;

/**
 * Counts the pods and endpoints of the Deployment from the lines of two watches, and tells the kubelets what to do. It
 * searches the text: parsing would take the processor from the servers.
 */
final class Progress {
    /** The name of the Deployment and of its Service. */
    static final String NAME = "web";

    /** The image, without its version of one digit. */
    static final String IMAGE = "rollout.invalid/web:";

    private static final String OBJECT_NAME = "\"name\":\"" + NAME + '-';
    private static final String POD_IMAGE = "\"image\":\"" + IMAGE;
    private static final String ADDRESS = "\"addresses\":[\"";

    private final Kubelets kubelets;
    private final Map<String, Pod> pods = new HashMap<>();
    private final Map<String, Slice> slices = new HashMap<>();
    private final int[] readyPods = new int[3];
    private int sliceWrites;

    /** What a pod needs from its node. Each is called once for a pod. */
    interface Kubelets {
        void start(String pod, int version);

        void remove(String pod);
    }

    private enum Stage {
        UNBOUND,
        BOUND,
        READY,
        TERMINATING
    }

    private record Pod(int version, Stage stage) {}

    private record Slice(int endpoints, int ready, int updated) {}

    Progress(Kubelets kubelets) {
        this.kubelets = kubelets;
    }

    void pod(String line) {
        String name = name(line, true);
        Pod before = pods.remove(name);
        if (before != null && before.stage() == Stage.READY) {
            readyPods[before.version()]--;
        }
        if (WatchLines.isDeletion(line)) {
            return;
        }
        int version =
                before != null ? before.version() : line.charAt(line.indexOf(POD_IMAGE) + POD_IMAGE.length()) - '0';
        Stage stage = stage(line);
        pods.put(name, new Pod(version, stage));
        boolean entered = before == null || before.stage() != stage;
        if (stage == Stage.READY) {
            readyPods[version]++;
        } else if (entered && stage == Stage.BOUND) {
            kubelets.start(name, version);
        } else if (entered && stage == Stage.TERMINATING) {
            kubelets.remove(name);
        }
    }

    private static Stage stage(String line) {
        if (line.contains("\"deletionTimestamp\":\"")) {
            return Stage.TERMINATING;
        }
        if (line.contains("\"phase\":\"Running\"")) {
            return Stage.READY;
        }
        return line.contains("\"nodeName\":\"") ? Stage.BOUND : Stage.UNBOUND;
    }

    void slice(String line) {
        sliceWrites++;
        String name = name(line, false);
        if (WatchLines.isDeletion(line)) {
            slices.remove(name);
        } else {
            slices.put(
                    name,
                    new Slice(
                            count(line, ADDRESS),
                            count(line, "\"ready\":true"),
                            count(line, ADDRESS + FakeKubelets.addressPrefix(2))));
        }
    }

    /** Whether there are just this many pods and endpoints, all ready and of this version. */
    boolean hasOnly(int count, int version) {
        if (pods.size() != count || readyPods[version] != count) {
            return false;
        }
        return sum().equals(new Slice(count, count, version == 2 ? count : 0));
    }

    int sliceWrites() {
        return sliceWrites;
    }

    private Slice sum() {
        return slices.values().stream()
                .reduce(
                        new Slice(0, 0, 0),
                        (a, b) -> new Slice(
                                a.endpoints() + b.endpoints(), a.ready() + b.ready(), a.updated() + b.updated()));
    }

    /** Of the names in an event, those of pods have two suffixes, and those of ReplicaSets and slices one. */
    private static String name(String line, boolean ofPod) {
        for (int at = line.indexOf(OBJECT_NAME); at >= 0; at = line.indexOf(OBJECT_NAME, at + 1)) {
            int begin = at + OBJECT_NAME.length();
            String suffix = line.substring(begin, line.indexOf('"', begin));
            if (suffix.contains("-") == ofPod) {
                return NAME + '-' + suffix;
            }
        }
        throw new IllegalArgumentException("an event is not about the Deployment: " + line);
    }

    private static int count(String line, String text) {
        int count = 0;
        for (int at = line.indexOf(text); at >= 0; at = line.indexOf(text, at + text.length())) {
            count++;
        }
        return count;
    }

    @Override
    public String toString() {
        return pods.size() + " pods, " + readyPods[1] + " old and " + readyPods[2] + " new ones ready, " + sum();
    }
}
