package dev.troupe.client.chaos;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.client.chaos.ScheduledFault.PodTarget;
import dev.troupe.client.chaos.load.ClusterHealth;
import dev.troupe.client.chaos.load.ConfigMaps;
import dev.troupe.client.chaos.load.Connection;
import dev.troupe.client.chaos.load.WriteHistory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;

/** Finds what faults hit, has it broken, and waits for its recovery. */
final class ClusterFaults implements Breakage.Cause {
    private final ClusterUnderChaos cluster;
    private final ChaosTarget.Hosts hosts;
    private final ConfigMaps objects;
    private final WriteHistory history;
    private final Random random = new Random();

    /** @param objects where checks write */
    ClusterFaults(ClusterUnderChaos cluster, ChaosTarget.Hosts hosts, ConfigMaps objects, WriteHistory history) {
        this.cluster = cluster;
        this.hosts = hosts;
        this.objects = objects;
        this.history = history;
    }

    @Override
    public Breakage begin(ScheduledFault fault) throws InterruptedException {
        return fault.pods().isPresent()
                ? hit(fault.action(), fault.pods().get())
                : new BrokenHosts(fault.node().isEmpty() ? List.of() : List.of(fault.node()), hosts.inflict(fault));
    }

    private final class BrokenHosts implements Breakage {
        private final List<String> nodes;
        private final Runnable repair;

        BrokenHosts(List<String> nodes, Runnable repair) {
            this.nodes = nodes;
            this.repair = repair;
        }

        @Override
        public String what() {
            return "";
        }

        @Override
        public void repair() {
            repair.run();
        }

        @Override
        public Optional<String> awaitRecovery(Duration timeout) throws InterruptedException {
            try (ClusterHealth health = new ClusterHealth(List.of(cluster.connect()), nodes, objects, history)) {
                return health.await(timeout);
            }
        }
    }

    private Breakage hit(FaultAction action, PodTarget target) throws InterruptedException {
        try (Connection connection = cluster.connect()) {
            List<JsonNode> pods = PodSelection.replaceable(connection.read(ClusterUnderChaos.path(target)));
            List<JsonNode> allowed = pods.stream()
                    .filter(pod -> hosts.allows(PodSelection.node(pod)))
                    .toList();
            List<JsonNode> chosen = PodSelection.some(allowed, target.count(), random);
            if (chosen.isEmpty()) {
                throw new IllegalStateException("no pod is Ready");
            }
            List<String> hit = new ArrayList<>();
            for (JsonNode pod : chosen) {
                if (action == FaultAction.DELETE_PODS) {
                    connection.delete("/api/v1/namespaces/" + target.namespace() + "/pods/" + name(pod));
                    hit.add(pod.at("/metadata/uid").asText());
                } else {
                    List<String> containers = PodSelection.containers(pod);
                    hosts.killContainers(PodSelection.node(pod), containers);
                    hit.addAll(containers);
                }
            }
            String names = chosen.stream().map(ClusterFaults::name).collect(Collectors.joining(", "));
            return new BrokenPods(target, pods.size(), names, hit);
        }
    }

    private static String name(JsonNode pod) {
        return pod.at("/metadata/name").asText();
    }

    private final class BrokenPods implements Breakage {
        private final PodTarget target;
        private final int before;
        private final String names;
        private final List<String> hit;

        BrokenPods(PodTarget target, int before, String names, List<String> hit) {
            this.target = target;
            this.before = before;
            this.names = names;
            this.hit = hit;
        }

        @Override
        public String what() {
            return names;
        }

        /** Their controllers and nodes do that. */
        @Override
        public void repair() {}

        @Override
        public Optional<String> awaitRecovery(Duration timeout) throws InterruptedException {
            long end = System.nanoTime() + timeout.toNanos();
            try (Connection connection = cluster.connect()) {
                while (!PodSelection.isReplaced(connection.read(ClusterUnderChaos.path(target)), before, hit)) {
                    if (System.nanoTime() > end) {
                        return Optional.of("fewer than " + before + " pods are Ready");
                    }
                    Connection.pause();
                }
            }
            return Optional.empty();
        }
    }
}
