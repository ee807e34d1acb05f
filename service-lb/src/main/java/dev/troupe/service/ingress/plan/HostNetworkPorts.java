package dev.troupe.service.ingress.plan;

import dev.troupe.api.ResourceKey;
import dev.troupe.api.view.ContainerPortView;
import dev.troupe.api.view.ContainerView;
import dev.troupe.api.view.PodView;
import dev.troupe.protocol.feed.Change;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * The ports on the node's own addresses that pods with {@code hostNetwork} use. Other pods' host ports do not conflict
 * with programs, since packets for them are redirected first. For one thread.
 */
public final class HostNetworkPorts {
    private final Map<ResourceKey, Set<Integer>> ports = new HashMap<>();

    /** Records a pod; returns whether its ports have changed. */
    public boolean changed(Change change) {
        ResourceKey key = change.object().key();
        Set<Integer> now = change.type() == Change.Type.DELETED
                ? Set.of()
                : wanted(change.object().asPod());
        Set<Integer> before = now.isEmpty() ? ports.remove(key) : ports.put(key, now);
        return !now.equals(before == null ? Set.of() : before);
    }

    private static Set<Integer> wanted(PodView pod) {
        if (!pod.spec().hostNetwork() || pod.status().isFinished()) {
            return Set.of();
        }
        Set<Integer> wanted = new HashSet<>();
        for (ContainerView container : pod.spec().allContainers()) {
            for (ContainerPortView port : container.ports()) {
                if (!port.protocol().equals("UDP")) {
                    wanted.add(port.containerPort());
                }
            }
        }
        return wanted;
    }

    /** For each port, the name of a pod that uses it. */
    public Map<Integer, String> wanted() {
        Map<Integer, String> byPort = new TreeMap<>();
        ports.forEach((pod, all) -> all.forEach(port -> byPort.put(port, pod.namespace() + '/' + pod.name())));
        return byPort;
    }
}
