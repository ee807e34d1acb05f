package dev.troupe.protocol.simulation;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;

/**
 * The change that a plan is about: first the objects are applied, then nodes are drained, then nodes are lost.
 *
 * @param fieldManager the manager whose earlier fields the objects replace; it is empty for those of kubectl and Helm
 * @param namespace the namespace of objects that name none
 * @param holdOtherRollouts whether the unfinished Deployments and ReplicaSets of other namespaces stay as they are
 */
public record PlanRequest(
        String fieldManager,
        List<ObjectNode> objects,
        List<String> drain,
        List<String> lose,
        String namespace,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean holdOtherRollouts) {}
