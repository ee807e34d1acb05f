package dev.troupe.workload.daemonset.plan;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.api.view.PodSpecView;
import java.util.ArrayList;
import java.util.List;

/** The tolerations of daemon pods: they run on nodes with problems, and on cordoned ones. */
final class DaemonTolerations {
    private static final String PREFIX = "node.kubernetes.io/";

    private DaemonTolerations() {}

    /** The tolerations of the spec, and those that each daemon pod gets. */
    static ArrayNode of(PodSpecView spec) {
        List<ObjectNode> all = new ArrayList<>();
        spec.copyTolerations().forEach(own -> all.add((ObjectNode) own));
        put(all, "not-ready", "NoExecute");
        put(all, "unreachable", "NoExecute");
        put(all, "disk-pressure", "NoSchedule");
        put(all, "memory-pressure", "NoSchedule");
        put(all, "pid-pressure", "NoSchedule");
        put(all, "unschedulable", "NoSchedule");
        if (spec.hostNetwork()) {
            put(all, "network-unavailable", "NoSchedule");
        }
        return Json.array().addAll(all);
    }

    /** Replaces a toleration that differs only by its limit of time, because daemon pods tolerate forever. */
    private static void put(List<ObjectNode> all, String taint, String effect) {
        ObjectNode toleration = Json.object()
                .put("key", PREFIX + taint)
                .put("operator", "Exists")
                .put("effect", effect);
        for (int i = 0; i < all.size(); i++) {
            ObjectNode own = all.get(i).deepCopy();
            own.remove("tolerationSeconds");
            if (own.equals(toleration)) {
                all.set(i, toleration);
                return;
            }
        }
        all.add(toleration);
    }
}
