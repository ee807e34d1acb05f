package dev.troupe.workload.autoscaling;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.ApiException;
import dev.troupe.api.Json;
import dev.troupe.api.KindDefinition;
import dev.troupe.api.Kinds;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.api.select.LabelSelector;
import dev.troupe.protocol.feed.ChangeFeed;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.workload.autoscaling.plan.KindReference;
import dev.troupe.workload.autoscaling.plan.LastScaler;
import dev.troupe.workload.autoscaling.plan.SelectorProblem;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The object that an autoscaler scales.
 *
 * @param replicas the desired number
 * @param presentReplicas the number in its status
 * @param selector of its pods; selects none if there is a problem
 * @param problem null if the object has a valid selector
 */
record ScaleTarget(
        ResourceKey key,
        int replicas,
        int presentReplicas,
        LastScaler lastScaler,
        LabelSelector selector,
        @Nullable SelectorProblem problem) {
    private static final String SCALE = "scale";

    /** There is no such object, or it cannot be scaled. */
    static final class Missing extends Exception {
        private static final long serialVersionUID = 1L;

        Missing(String why) {
            super(why);
        }
    }

    /**
     * Finds the target of an autoscaler.
     *
     * @param kinds the kinds at present
     * @param reference {@code spec.scaleTargetRef}
     * @throws Missing with Kubernetes' message
     */
    static ScaleTarget find(Kinds kinds, ChangeFeed feed, String namespace, JsonNode reference) throws Missing {
        KindReference named = KindReference.of(reference);
        KindDefinition kind = named.find(kinds);
        if (kind == null) {
            throw new Missing(named.unknown());
        }
        KindDefinition.Subresource scale = kind.subresource(SCALE);
        if (scale == null || !kind.namespaced()) {
            throw new Missing("the server could not find the requested resource");
        }
        ResourceKey key = kind.key(namespace, Json.text(reference, "name"));
        String group = kind.group().isEmpty() ? "" : '.' + kind.group();
        StoredObject object = feed.find(key)
                .orElseThrow(() -> new Missing(kind.plural() + "/scale" + group + " \"" + key.name() + "\" not found"));
        JsonNode tree = object.tree();
        JsonNode replicas = tree.at(kind.scale().spec());
        if (kind.isCustom() && !replicas.isNumber()) {
            throw new Missing("Internal error occurred: the spec replicas field \""
                    + kind.scale().spec().replace('/', '.') + "\" does not exist");
        }
        LabelSelector selector = LabelSelector.nothing();
        SelectorProblem problem = null;
        try {
            selector = selector(kind, tree);
        } catch (ApiException invalid) {
            problem = SelectorProblem.invalid(invalid.text());
        }
        if (problem == null && selector.requirements().isEmpty()) {
            selector = LabelSelector.nothing();
            problem = SelectorProblem.missing();
        }
        LastScaler lastScaler = LastScaler.of(object.metadata().managers());
        return new ScaleTarget(
                key, replicas.asInt(1), tree.at(kind.scale().status()).asInt(), lastScaler, selector, problem);
    }

    private static LabelSelector selector(KindDefinition kind, JsonNode tree) {
        if (kind.scale().selector().isEmpty()) {
            return LabelSelector.nothing();
        }
        JsonNode selector = tree.at(kind.scale().selector());
        if (selector.isTextual()) {
            return LabelSelector.parse(selector.textValue());
        }
        if (!kind.resource().equals(Resources.REPLICATION_CONTROLLERS)) {
            return LabelSelector.of(selector);
        }
        Map<String, String> labels = new LinkedHashMap<>();
        selector.properties()
                .forEach(label -> labels.put(label.getKey(), label.getValue().asText()));
        return labels.isEmpty() ? LabelSelector.nothing() : LabelSelector.ofLabels(labels);
    }

    /** The body of a request that sets the number of replicas. */
    ObjectNode scaledTo(int wanted) {
        ObjectNode scale = Json.object().put("apiVersion", "autoscaling/v1").put("kind", "Scale");
        scale.putObject("metadata").put("name", key.name()).put("namespace", key.namespace());
        scale.putObject("spec").put("replicas", wanted);
        return scale;
    }
}
