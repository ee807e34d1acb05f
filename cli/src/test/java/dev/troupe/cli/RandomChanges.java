package dev.troupe.cli;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.api.view.ObjectMetaView;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;

/** Random writes of two users in one namespace. */
final class RandomChanges {
    private static final List<String> KINDS =
            List.of("ConfigMap", "Secret", "Service", "Deployment", "Job", "RoleBinding");

    private final UndoCluster cluster;
    private final String namespace;
    private final Random random;

    RandomChanges(UndoCluster cluster, String namespace, Random random) {
        this.cluster = cluster;
        this.namespace = namespace;
        this.random = random;
    }

    private String any(String... choices) {
        return choices[random.nextInt(choices.length)];
    }

    /** Some are refused, as those of people are. */
    void make(int count) throws IOException {
        for (int made = 0; made < count; made++) {
            UndoCluster.User user = random.nextBoolean() ? cluster.alice : cluster.bob;
            String kind = KINDS.get(random.nextInt(KINDS.size()));
            String name = any("a", "b");
            int action = random.nextInt(6);
            boolean exists = user.get(kind, namespace, name).ok();
            if (exists && action < 2) {
                user.delete(kind, namespace, name);
            }
            if (!exists || action == 1 || action == 2) {
                user.tryApply(
                        any("helm", "kubectl"),
                        "{kind: %s, metadata: {name: %s, namespace: %s, labels: {%s}}, %s}"
                                .formatted(kind, name, namespace, any("", "tier: a", "tier: b"), content(kind)));
            } else if (action == 3) {
                user.patch(
                        kind,
                        namespace,
                        name,
                        "{metadata: {%s: {%s: %s}}}"
                                .formatted(any("labels", "annotations"), any("tier", "team"), any("x", "z", "null")));
            } else if (action > 3) {
                user.tryPatch(kind, namespace, name, edit(kind));
            }
        }
    }

    private String content(String kind) {
        String container = "{name: app, image: 'app:%s', env: [%s]}"
                .formatted(
                        any("1", "2"),
                        any(
                                "",
                                "{name: A, value: a}, {name: B, value: b}",
                                "{name: B, value: c}, {name: A, value: a}"));
        return switch (kind) {
            case "ConfigMap" ->
                "apiVersion: v1, immutable: %s, data: {%s: %s}"
                        .formatted(any("false", "false", "true"), any("k", "l"), any("v", "w"));
            case "Secret" -> "apiVersion: v1, data: {%s: %s}".formatted(any("k", "l"), any("dg==", "dw=="));
            case "Service" ->
                "apiVersion: v1, spec: {%s, selector: {app: %s}, ports: [{name: p, port: %s}]}"
                        .formatted(
                                any("type: ClusterIP", "type: NodePort", "clusterIP: None"),
                                any("a", "b"),
                                any("80", "81"));
            case "Deployment" ->
                "apiVersion: apps/v1, spec: {replicas: %s, selector: {matchLabels: {app: %2$s}}, template: {metadata: {labels: {app: %2$s}}, spec: {containers: [%3$s]}}}"
                        .formatted(any("0", "1"), any("a", "b"), container);
            case "Job" ->
                "apiVersion: batch/v1, spec: {suspend: true, template: {spec: {restartPolicy: Never, containers: [%s]}}}"
                        .formatted(container);
            default ->
                "apiVersion: rbac.authorization.k8s.io/v1, roleRef: {kind: ClusterRole, name: %s}, subjects: [{kind: User, name: %s}]"
                        .formatted(any("view", "edit"), any("x", "z"));
        };
    }

    private String edit(String kind) {
        return switch (kind) {
            case "ConfigMap", "Secret" -> "{data: {%s: %s}}".formatted(any("k", "m"), any("eA==", "null"));
            case "Service" ->
                any("{spec: {type: NodePort}}", "{spec: {type: ClusterIP}}", "{spec: {ports: [{name: q, port: 90}]}}");
            case "Deployment" ->
                "{spec: {template: {spec: {containers: [%s]}}}}"
                        .formatted(any(
                                "{name: app, image: 'app:3'}",
                                "{name: side, image: side}",
                                "{name: app, env: [{name: C, value: c}]}"));
            case "Job" -> "{spec: {parallelism: %s}}".formatted(any("2", "3"));
            default -> "{subjects: [{kind: Group, name: %s}]}".formatted(any("g", "h"));
        };
    }

    /** The objects without what the server assigns. Written apart from the product's rules, so that it checks them. */
    Map<String, JsonNode> state() throws IOException {
        Map<String, JsonNode> state = new TreeMap<>();
        for (String kind : KINDS) {
            for (JsonNode item : cluster.admin.get(kind, namespace, "").body().path("items")) {
                ObjectNode object = (ObjectNode) item;
                ObjectMetaView metadata = ObjectMetaView.of(item);
                if (!metadata.name().equals("kube-root-ca.crt")) {
                    String uid = metadata.uid();
                    ObjectNode annotations = metadata.copyAnnotations().without("deployment.kubernetes.io/revision");
                    ObjectNode labels = metadata.copyLabels();
                    labels.remove(metadata.labels().keySet().stream()
                            .filter(key -> key.matches(".*(job-name|controller-uid)"))
                            .toList());
                    String name = kind + '/' + metadata.name();
                    object.remove(List.of("status", "metadata"));
                    object.set("labels", labels);
                    object.set("annotations", annotations);
                    state.put(
                            name,
                            Json.read(object.toString()
                                    .replace(uid, "UID")
                                    .replaceAll("\"\\d+(\\.\\d+){3}\"", "\"IP\"")));
                }
            }
        }
        return state;
    }
}
