package dev.troupe.api.view;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.Json;
import java.util.List;

/** A container or an init container in the spec of a pod. */
public final class ContainerView {
    private final JsonNode tree;

    ContainerView(JsonNode tree) {
        this.tree = tree;
    }

    public String name() {
        return Json.text(tree, "name");
    }

    /** Of an init container: whether it keeps running beside the containers. */
    public boolean isSidecar() {
        return Json.text(tree, "restartPolicy").equals("Always");
    }

    /** Whether it runs again after this exit code: by its rules, else by its own policy, else by the pod's. */
    public boolean restartsAfter(int exitCode, String podPolicy) {
        for (JsonNode rule : tree.path("restartPolicyRules")) {
            JsonNode codes = rule.path("exitCodes");
            boolean listed = codes.path("values").valueStream().anyMatch(code -> code.asInt() == exitCode);
            if (listed == Json.text(codes, "operator").equals("In")) {
                return true;
            }
        }
        String own = Json.text(tree, "restartPolicy");
        String policy = own.isEmpty() ? podPolicy : own;
        return !policy.equals("Never") && (exitCode != 0 || !policy.equals("OnFailure"));
    }

    boolean hasRestartPolicy() {
        return !Json.text(tree, "restartPolicy").isEmpty();
    }

    boolean hasVariablesFromFiles() {
        return tree.path("env")
                .valueStream()
                .anyMatch(variable -> variable.path("valueFrom").has("fileKeyRef"));
    }

    /** Whether one of its rules restarts all containers of the pod. */
    public boolean canRestartAll() {
        return tree.path("restartPolicyRules")
                .valueStream()
                .anyMatch(rule -> Json.text(rule, "action").equals("RestartAllContainers"));
    }

    public List<ContainerPortView> ports() {
        return ViewFields.list(tree.path("ports"), ContainerPortView::new);
    }

    public ResourceRequirementsView resources() {
        return new ResourceRequirementsView(tree.path("resources"));
    }
}
