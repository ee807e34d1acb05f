package dev.troupe.node;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.node.log.LogLinks;
import dev.troupe.node.log.LogRotation;
import dev.troupe.node.plan.config.Labels;
import dev.troupe.node.plan.config.PodPaths;
import dev.troupe.node.plan.config.SandboxPlan;
import dev.troupe.node.port.ContainerFilter;
import dev.troupe.node.port.ContainerRuntime;
import dev.troupe.node.port.ContainerState;
import dev.troupe.node.port.ContainerSummary;
import dev.troupe.node.port.SandboxFilter;
import dev.troupe.node.port.SandboxSummary;
import dev.troupe.protocol.log.FailureLog;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import org.slf4j.LoggerFactory;

/** The sandboxes and containers of one node's pods in the runtime. */
record RuntimeListing(List<SandboxSummary> sandboxes, List<ContainerSummary> containers) {
    private static final FailureLog FAILURES =
            new FailureLog(LoggerFactory.getLogger(RuntimeListing.class), "node-agent");

    /** Asks the runtime, and counts what it finds in the metrics. */
    static CompletionStage<RuntimeListing> of(ContainerRuntime runtime, String nodeName) {
        Map<String, String> ours = SandboxPlan.nodeLabel(nodeName);
        long begin = System.nanoTime();
        return runtime.listPodSandboxes(new SandboxFilter(ours))
                .thenCombine(runtime.listContainers(new ContainerFilter("", ours)), (sandboxes, containers) -> {
                    AgentMetrics.listed(nodeName, sandboxes, containers);
                    return new RuntimeListing(sandboxes, containers);
                })
                .whenComplete((_, _) -> AgentMetrics.relisted(System.nanoTime() - begin));
    }

    /** States by id, grouped by the pod's uid. */
    Map<String, Set<String>> byPod() {
        Map<String, Set<String>> seen = new HashMap<>();
        for (SandboxSummary sandbox : sandboxes) {
            seen.computeIfAbsent(sandbox.identity().uid(), uid -> new HashSet<>())
                    .add(sandbox.id() + sandbox.ready());
        }
        for (ContainerSummary container : containers) {
            seen.computeIfAbsent(container.labels().getOrDefault(Labels.POD_UID, ""), uid -> new HashSet<>())
                    .add(container.id() + container.state());
        }
        return seen;
    }

    /** The uids of the pods with one of these keys. */
    Set<String> uidsOf(Set<ResourceKey> pods) {
        return sandboxes.stream()
                .map(SandboxSummary::identity)
                .filter(pod -> pods.stream()
                        .anyMatch(key -> key.resource().equals(Resources.PODS)
                                && key.namespace().equals(pod.namespace())
                                && key.name().equals(pod.name())))
                .map(pod -> pod.uid())
                .collect(Collectors.toSet());
    }

    /** Rotates logs that have become too large, and updates the links to all logs. Blocks briefly. */
    void maintainLogs(LogRotation rotation, PodPaths paths, Instant now) {
        new LogLinks(paths)
                .update(containers.stream().map(RuntimeListing::instance).toList());
        for (ContainerSummary container : containers) {
            if (container.state() == ContainerState.RUNNING) {
                rotation.check(container.id(), instance(container).log(paths), now)
                        .exceptionally(failure -> {
                            FAILURES.warn("rotate the log of container", container.id(), failure);
                            return null;
                        });
            }
        }
    }

    private static LogLinks.Instance instance(ContainerSummary container) {
        return new LogLinks.Instance(container.id(), container.name(), container.attempt(), container.labels());
    }

    /** The pods with a running sandbox, as a PodList with no more than the runtime knows. */
    JsonNode runningPods() {
        ObjectNode list = Json.object().put("kind", "PodList").put("apiVersion", "v1");
        list.putObject("metadata");
        ArrayNode items = list.putArray("items");
        for (SandboxSummary sandbox :
                sandboxes.stream().filter(SandboxSummary::ready).toList()) {
            ObjectNode pod = items.addObject();
            pod.putObject("metadata")
                    .put("name", sandbox.identity().name())
                    .put("namespace", sandbox.identity().namespace())
                    .put("uid", sandbox.identity().uid());
            ArrayNode running = pod.putObject("spec").putArray("containers");
            containers.stream()
                    .filter(each -> each.sandboxId().equals(sandbox.id()) && each.state() == ContainerState.RUNNING)
                    .forEach(
                            each -> running.addObject().put("name", each.name()).put("image", each.image()));
        }
        return list;
    }
}
