package dev.troupe.multijvm.junit;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.api.codec.YamlDocuments;
import dev.troupe.multijvm.Kubectl;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/** A table of pods in {@code simulated-pods} of the resources, and what becomes of them in a cluster. */
record PodTable(List<JsonNode> rows) {
    static final String READY = "Running ready";

    /**
     * @param summary the phase, the readiness, the waiting reason, and the reasons of warnings
     * @param events the reasons of all events
     * @param mountFailures the messages of FailedMount, without the namespace
     */
    record Outcome(String summary, List<String> events, List<String> mountFailures) {}

    static PodTable read(String name) throws IOException {
        byte[] text = resource(name).getBytes(StandardCharsets.UTF_8);
        return new PodTable(YamlDocuments.read(text).getFirst().valueStream().toList());
    }

    static String resource(String name) throws IOException {
        try (InputStream text = Objects.requireNonNull(PodTable.class.getResourceAsStream("/simulated-pods/" + name))) {
            return new String(text.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    /** A text for each pod, by its name. */
    Map<String, String> byName(Function<JsonNode, String> text) {
        return rows.stream().collect(Collectors.toMap(row -> Json.text(row, "name"), text));
    }

    void apply(Kubectl kubectl) {
        JsonNode nodes = kubectl.json("get", "nodes").path("items");
        String lastNode = nodes.get(nodes.size() - 1).at("/metadata/name").asText();
        ObjectNode list = Json.object().put("apiVersion", "v1").put("kind", "List");
        list.putArray("items").addAll(rows.stream().map(PodTable::pod).toList());
        kubectl.apply(list.toString().replace("\"NODE\"", '"' + lastNode + '"'));
    }

    private static ObjectNode pod(JsonNode row) {
        ObjectNode pod = Json.object().put("apiVersion", "v1").put("kind", "Pod");
        pod.putObject("metadata").set("name", row.get("name"));
        ObjectNode spec = pod.putObject("spec").put("terminationGracePeriodSeconds", 1);
        spec.put("automountServiceAccountToken", false);
        ObjectNode container = spec.putArray("containers").addObject();
        container.put("name", "main").put("image", "busybox:1.37");
        container.putArray("command").add("sleep").add("3600");
        if (row.get("volume") instanceof ObjectNode volume) {
            spec.putArray("volumes").addObject().put("name", "v").setAll(volume);
            container.putArray("volumeMounts").addObject().put("name", "v").put("mountPath", "/v");
        }
        row.path("spec").forEachEntry(spec::set);
        row.path("container").forEachEntry(container::set);
        return pod;
    }

    /** By the names of the pods. */
    static Map<String, Outcome> outcomes(Kubectl kubectl) {
        Map<String, List<JsonNode>> objects = kubectl.json("get", "pods,events")
                .path("items")
                .valueStream()
                .collect(Collectors.groupingBy(object -> Json.text(object, "kind")));
        Map<String, Outcome> outcomes = new TreeMap<>();
        for (JsonNode pod : objects.getOrDefault("Pod", List.of())) {
            List<JsonNode> events = objects.getOrDefault("Event", List.of()).stream()
                    .filter(event -> event.at("/involvedObject/uid").equals(pod.at("/metadata/uid")))
                    .filter(event -> !isAboutBusyMachine(event))
                    .toList();
            outcomes.put(pod.at("/metadata/name").asText(), outcome(pod, events));
        }
        return outcomes;
    }

    /** On any kind of node, a request for a token can time out, and a pod can come before the status of its bound claim. Both are repeated. */
    private static boolean isAboutBusyMachine(JsonNode event) {
        String message = Json.text(event, "message");
        return message.endsWith("request timed out") || message.endsWith("/data: PVC is not bound");
    }

    private static Outcome outcome(JsonNode pod, List<JsonNode> events) {
        List<String> words = new ArrayList<>(List.of(pod.at("/status/phase").asText()));
        JsonNode container = pod.at("/status/containerStatuses/0");
        if (container.path("ready").asBoolean()) {
            words.add("ready");
        }
        words.add(container.at("/state/waiting/reason").asText());
        words.addAll(distinct(having(events, "type", "Warning"), "reason"));
        words.remove("");
        String namespace = pod.at("/metadata/namespace").asText();
        List<String> mountFailures = distinct(having(events, "reason", "FailedMount"), "message").stream()
                .map(message -> message.replace(namespace, ""))
                .toList();
        return new Outcome(String.join(" ", words), distinct(events, "reason"), mountFailures);
    }

    private static List<JsonNode> having(List<JsonNode> events, String field, String value) {
        return events.stream()
                .filter(event -> Json.text(event, field).equals(value))
                .toList();
    }

    private static List<String> distinct(List<JsonNode> events, String field) {
        return events.stream()
                .map(event -> Json.text(event, field))
                .distinct()
                .sorted()
                .toList();
    }
}
