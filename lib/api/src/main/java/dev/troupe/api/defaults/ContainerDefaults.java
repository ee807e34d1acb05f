package dev.troupe.api.defaults;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.ImageName;
import dev.troupe.api.Json;

/** Defaults of all types of containers: image pull policy, termination message, ports, probes and hooks. */
final class ContainerDefaults {
    private ContainerDefaults() {}

    static void apply(ObjectNode container) {
        for (ObjectNode port : TreeDefaults.objects(container, "ports")) {
            TreeDefaults.text(port, "protocol", "TCP");
        }
        for (ObjectNode variable : TreeDefaults.objects(container, "env")) {
            if (variable.get("valueFrom") instanceof ObjectNode source) {
                downwardFields(source);
            }
        }
        TreeDefaults.child(container, "resources");
        for (String probe : new String[] {"livenessProbe", "readinessProbe", "startupProbe"}) {
            if (container.get(probe) instanceof ObjectNode existing) {
                probe(existing);
            }
        }
        if (container.get("lifecycle") instanceof ObjectNode lifecycle) {
            for (String hook : new String[] {"postStart", "preStop"}) {
                if (lifecycle.get(hook) instanceof ObjectNode handler) {
                    httpGet(handler);
                }
            }
        }
        TreeDefaults.text(container, "terminationMessagePath", "/dev/termination-log");
        TreeDefaults.text(container, "terminationMessagePolicy", "File");
        TreeDefaults.text(container, "imagePullPolicy", pullPolicy(Json.text(container, "image")));
    }

    /** {@code Always} for an image with the tag {@code latest}, explicit or by default. */
    static String pullPolicy(String image) {
        return ImageName.defaultPullPolicy(image);
    }

    /** Sets the API version of a downward {@code fieldRef}. */
    static void downwardFields(ObjectNode source) {
        if (source.get("fieldRef") instanceof ObjectNode field) {
            TreeDefaults.text(field, "apiVersion", "v1");
        }
        if (source.get("resourceFieldRef") instanceof ObjectNode resource
                && TreeDefaults.isAbsent(resource, "divisor")) {
            resource.put("divisor", "0");
        }
    }

    private static void probe(ObjectNode probe) {
        httpGet(probe);
        if (probe.get("grpc") instanceof ObjectNode grpc && TreeDefaults.isAbsent(grpc, "service")) {
            grpc.put("service", "");
        }
        TreeDefaults.nonZero(probe, "timeoutSeconds", 1);
        TreeDefaults.nonZero(probe, "periodSeconds", 10);
        TreeDefaults.nonZero(probe, "successThreshold", 1);
        TreeDefaults.nonZero(probe, "failureThreshold", 3);
    }

    private static void httpGet(ObjectNode handler) {
        if (handler.get("httpGet") instanceof ObjectNode request) {
            TreeDefaults.text(request, "path", "/");
            TreeDefaults.text(request, "scheme", "HTTP");
        }
    }
}
