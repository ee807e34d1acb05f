package dev.troupe.workload.daemonset.plan;

import dev.troupe.api.select.Taint;
import dev.troupe.protocol.object.StoredObject;
import java.util.List;
import java.util.Map;

/** The fields of a node that decide whether it gets a daemon pod. */
public record DaemonNodeFields(String name, Map<String, String> labels, List<Taint> taints) {

    public static DaemonNodeFields of(StoredObject node) {
        return new DaemonNodeFields(
                node.key().name(), node.header().labels(), node.asNode().spec().taints());
    }
}
