package dev.troupe.api.view;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.Json;
import dev.troupe.api.PodLifecycle;
import java.util.List;

/** A container or an init container in the spec of a pod. */
public final class ContainerView {
    private final JsonNode tree;

    ContainerView(JsonNode tree) {
        this.tree = tree;
    }

    public String image() {
        return Json.text(tree, "image");
    }

    public String name() {
        return Json.text(tree, "name");
    }

    /** Returns whether this init container keeps running beside the containers. */
    public boolean isSidecar() {
        return PodLifecycle.isSidecar(Json.text(tree, "restartPolicy"));
    }

    /** Whether it runs again after this exit code. */
    public boolean restartsAfter(int exitCode, String podPolicy) {
        return PodLifecycle.restarts(restartRules(), Json.text(tree, "restartPolicy"), podPolicy, exitCode);
    }

    private List<PodLifecycle.RestartRule> restartRules() {
        return ViewFields.list(
                tree.path("restartPolicyRules"),
                rule -> new PodLifecycle.RestartRule(
                        Json.text(rule, "action"),
                        Json.text(rule.path("exitCodes"), "operator"),
                        ViewFields.list(rule.path("exitCodes").path("values"), JsonNode::asInt)));
    }

    /** How long its probes let it take to start. */
    public long startSeconds() {
        return seconds(tree.path("startupProbe"), "failureThreshold")
                + Math.max(
                        seconds(tree.path("livenessProbe"), "failureThreshold"),
                        seconds(tree.path("readinessProbe"), "successThreshold"));
    }

    private static long seconds(JsonNode probe, String threshold) {
        long period = Math.max(
                probe.path("periodSeconds").asInt(),
                probe.path("timeoutSeconds").asInt());
        long delay = probe.path("initialDelaySeconds").asInt();
        return Math.min(
                Integer.MAX_VALUE, delay + period * probe.path(threshold).asInt());
    }

    /** Whether one of its rules restarts all containers of the pod. */
    public boolean canRestartAll() {
        return PodLifecycle.canRestartAll(restartRules());
    }

    public List<ContainerPortView> ports() {
        return ViewFields.list(tree.path("ports"), ContainerPortView::new);
    }

    public ResourceRequirementsView resources() {
        return new ResourceRequirementsView(tree.path("resources"));
    }
}
