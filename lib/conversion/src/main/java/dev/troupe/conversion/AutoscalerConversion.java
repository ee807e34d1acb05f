package dev.troupe.conversion;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Converts HorizontalPodAutoscalers to {@code autoscaling/v1}, which has fields only for the processor's utilization. As
 * in Kubernetes, annotations contain everything else.
 */
final class AutoscalerConversion implements Conversion {
    private static final String ANNOTATIONS = "/metadata/annotations";
    private static final String PREFIX = "autoscaling.alpha.kubernetes.io/";
    private static final String METRICS = PREFIX + "metrics";
    private static final String CURRENT_METRICS = PREFIX + "current-metrics";
    private static final String CONDITIONS = PREFIX + "conditions";
    private static final String BEHAVIOR = PREFIX + "behavior";
    private static final String TARGET = "targetCPUUtilizationPercentage";
    private static final String CURRENT = "currentCPUUtilizationPercentage";
    private static final String UTILIZATION = "averageUtilization";

    @Override
    public boolean changes() {
        return true;
    }

    @Override
    public ObjectNode toServed(ObjectNode stored) {
        ObjectNode annotations = Json.object();
        if (stored.get("spec") instanceof ObjectNode spec) {
            serve(spec, annotations);
        }
        if (stored.get("status") instanceof ObjectNode status) {
            JsonNode metrics = status.remove("currentMetrics");
            if (metrics != null) {
                for (JsonNode metric : metrics) {
                    JsonNode utilization = metric.at("/resource/current/" + UTILIZATION);
                    if (isCpu(metric) && !utilization.isMissingNode()) {
                        status.set(CURRENT, utilization);
                    }
                }
                put(annotations, CURRENT_METRICS, MetricConversion.STATUSES.toServed(metrics));
            }
            put(annotations, CONDITIONS, status.remove("conditions"));
        }
        if (!annotations.isEmpty()) {
            Json.child(Json.child(stored, "metadata"), "annotations").setAll(annotations);
        }
        return version(stored, "autoscaling/v1");
    }

    private static void serve(ObjectNode spec, ObjectNode annotations) {
        List<JsonNode> others = new ArrayList<>();
        JsonNode metrics = spec.remove("metrics");
        if (metrics != null) {
            for (JsonNode metric : metrics) {
                JsonNode utilization = metric.at("/resource/target/" + UTILIZATION);
                if (!isCpu(metric) || utilization.isMissingNode()) {
                    others.add(metric);
                } else if (!spec.has(TARGET)) {
                    spec.set(TARGET, utilization);
                }
            }
        }
        put(annotations, METRICS, MetricConversion.SPECS.toServed(others));
        JsonNode behavior = spec.remove("behavior");
        put(annotations, BEHAVIOR, behavior == null ? null : renamed(behavior, AutoscalerConversion::capital));
    }

    /** The stored list of metrics is made of two served fields. */
    @Override
    public boolean needsObject(ObjectNode patch) {
        return patch.path("spec").has(TARGET) || patch.at(ANNOTATIONS).has(METRICS);
    }

    @Override
    public ObjectNode toWritten(ObjectNode patch, ObjectNode stored) {
        ObjectNode served = toServed(stored);
        if (patch.path("spec").has(TARGET)) {
            Json.child(served, "spec").set(TARGET, patch.path("spec").get(TARGET));
        }
        if (patch.at(ANNOTATIONS).has(METRICS)) {
            served.withObject(ANNOTATIONS).set(METRICS, patch.at(ANNOTATIONS).get(METRICS));
        }
        JsonNode metrics = toStored(served).path("spec").get("metrics");
        ObjectNode written = toStored(patch);
        Json.child(written, "spec").set("metrics", metrics); // null removes the last metric
        return written;
    }

    @Override
    public ObjectNode toStored(ObjectNode served) {
        ArrayNode metrics = Json.array();
        if (served.path("metadata").get("annotations") instanceof ObjectNode annotations) {
            ObjectNode spec = Json.object();
            ObjectNode status = Json.object();
            metrics.addAll(MetricConversion.SPECS.toStored(take(annotations, METRICS)));
            JsonNode behavior = take(annotations, BEHAVIOR);
            if (!behavior.isEmpty()) {
                spec.set("behavior", renamed(behavior, AutoscalerConversion::small));
            }
            ArrayNode current = MetricConversion.STATUSES.toStored(take(annotations, CURRENT_METRICS));
            if (!current.isEmpty()) {
                status.set("currentMetrics", current);
            }
            JsonNode conditions = take(annotations, CONDITIONS);
            if (!conditions.isEmpty()) {
                status.set("conditions", conditions);
            }
            merge(served, "spec", spec);
            merge(served, "status", status);
        }
        if (served.get("spec") instanceof ObjectNode spec) {
            JsonNode target = spec.remove(TARGET);
            if (target != null && !target.isNull()) {
                ObjectNode resource =
                        metrics.addObject().put("type", "Resource").putObject("resource");
                resource.put("name", "cpu")
                        .putObject("target")
                        .put("type", "Utilization")
                        .set(UTILIZATION, target);
            }
            if (!metrics.isEmpty()) {
                spec.set("metrics", metrics);
            }
        }
        if (served.get("status") instanceof ObjectNode status) {
            status.remove(CURRENT);
        }
        return version(served, "autoscaling/v2");
    }

    private static void merge(ObjectNode object, String field, ObjectNode more) {
        if (!more.isEmpty()) {
            Json.child(object, field).setAll(more);
        }
    }

    private static boolean isCpu(JsonNode metric) {
        return Json.text(metric, "type").equals("Resource")
                && Json.text(metric.path("resource"), "name").equals("cpu");
    }

    private static void put(ObjectNode annotations, String name, @Nullable JsonNode value) {
        if (value != null && !value.isEmpty()) {
            annotations.put(name, new String(Json.write(value), StandardCharsets.UTF_8));
        }
    }

    /** The value of an annotation, which is removed; empty if it is none of this conversion. */
    private static JsonNode take(ObjectNode annotations, String name) {
        JsonNode text = annotations.remove(name);
        try {
            JsonNode value = text == null ? Json.array() : Json.read(text.asText());
            return value.isContainerNode() ? value : Json.array();
        } catch (UncheckedIOException e) {
            return Json.array();
        }
    }

    /** Kubernetes writes the rules with the names of an internal type: {@code ScaleUp} for {@code scaleUp}. */
    private static JsonNode renamed(JsonNode value, UnaryOperator<String> names) {
        if (value.isArray()) {
            ArrayNode list = Json.array();
            value.forEach(element -> list.add(renamed(element, names)));
            return list;
        }
        if (!value.isObject()) {
            return value;
        }
        ObjectNode object = Json.object();
        for (Map.Entry<String, JsonNode> field : value.properties()) {
            if (!field.getValue().isNull()) {
                object.set(names.apply(field.getKey()), renamed(field.getValue(), names));
            }
        }
        return object;
    }

    private static String capital(String name) {
        return name.substring(0, 1).toUpperCase(Locale.ROOT) + name.substring(1);
    }

    private static String small(String name) {
        return name.substring(0, 1).toLowerCase(Locale.ROOT) + name.substring(1);
    }

    private static ObjectNode version(ObjectNode object, String version) {
        if (object.has("apiVersion")) {
            object.put("apiVersion", version);
        }
        return object;
    }
}
