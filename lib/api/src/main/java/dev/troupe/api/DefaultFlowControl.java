package dev.troupe.api;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The PriorityLevelConfigurations and FlowSchemas of every cluster, from {@code default-flow-control.yaml}. In that file,
 * a level without queues refuses what it cannot serve at once, and a schema without resources and paths applies to
 * every request of its subjects.
 *
 * @see <a href="https://kubernetes.io/docs/concepts/cluster-administration/flow-control/">API Priority and Fairness</a>
 */
public final class DefaultFlowControl {
    /** Whether the spec follows the default; {@code false} on a suggested object that a user has changed. */
    public static final String AUTO_UPDATE = "apf.kubernetes.io/autoupdate-spec";

    /** The name of the level without limits, and of the schema of administrators. */
    public static final String EXEMPT = "exempt";

    /** The name of the level and of the schema for requests that no other schema matches. */
    public static final String CATCH_ALL = "catch-all";

    private static final Set<String> MANDATORY = Set.of(EXEMPT, CATCH_ALL);
    private static final String API_VERSION = "flowcontrol.apiserver.k8s.io/v1";
    private static final int QUEUE_LENGTH = 50;
    private static final String ALL = "*";

    private DefaultFlowControl() {}

    /** All objects by their keys, with every default value set. */
    public static Map<ResourceKey, ObjectNode> all() {
        Map<ResourceKey, ObjectNode> objects = new LinkedHashMap<>();
        JsonNode file = read();
        for (Map.Entry<String, JsonNode> level : file.path("levels").properties()) {
            objects.put(
                    ResourceKey.clusterScoped(Resources.PRIORITY_LEVEL_CONFIGURATIONS, level.getKey()),
                    level(level.getKey(), level.getValue()));
        }
        for (Map.Entry<String, JsonNode> schema : file.path("schemas").properties()) {
            objects.put(
                    ResourceKey.clusterScoped(Resources.FLOW_SCHEMAS, schema.getKey()),
                    schema(schema.getKey(), schema.getValue()));
        }
        return objects;
    }

    /** Whether users cannot change the object. */
    public static boolean isMandatory(ResourceKey key) {
        return MANDATORY.contains(key.name());
    }

    private static JsonNode read() {
        try (InputStream in = DefaultFlowControl.class.getResourceAsStream("/default-flow-control.yaml")) {
            return new ObjectMapper(new YAMLFactory()).readTree(in);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static ObjectNode object(String kind, String name) {
        ObjectNode object = Json.object().put("apiVersion", API_VERSION).put("kind", kind);
        object.putObject("metadata").put("name", name).putObject("annotations").put(AUTO_UPDATE, "true");
        return object;
    }

    private static ObjectNode level(String name, JsonNode from) {
        ObjectNode level = object("PriorityLevelConfiguration", name);
        boolean exempt = name.equals(EXEMPT);
        ObjectNode spec = level.putObject("spec").put("type", exempt ? "Exempt" : "Limited");
        ObjectNode limits = spec.putObject(exempt ? "exempt" : "limited")
                .put("nominalConcurrencyShares", from.path("shares").asInt())
                .put("lendablePercent", from.path("lendable").asInt());
        if (!exempt) {
            ObjectNode response =
                    limits.putObject("limitResponse").put("type", from.has("queues") ? "Queue" : "Reject");
            if (from.has("queues")) {
                response.putObject("queuing")
                        .put("queues", from.path("queues").asInt())
                        .put("handSize", from.path("hand").asInt())
                        .put("queueLengthLimit", QUEUE_LENGTH);
            }
        }
        return level;
    }

    private static ObjectNode schema(String name, JsonNode from) {
        ObjectNode schema = object("FlowSchema", name);
        ObjectNode spec = schema.putObject("spec");
        spec.putObject("priorityLevelConfiguration").put("name", Json.text(from, "level"));
        spec.put("matchingPrecedence", from.path("precedence").asInt());
        if (from.has("by")) {
            spec.putObject("distinguisherMethod").put("type", Json.text(from, "by"));
        }
        ObjectNode rule = spec.putArray("rules").addObject();
        subjects(rule.putArray("subjects"), from);
        boolean everything = !from.has("resources") && !from.has("paths");
        if (everything) {
            resources(rule, List.of(ALL), ALL, Json.array().add(ALL), true);
        }
        for (JsonNode resource : from.path("resources")) {
            resources(
                    rule,
                    Json.texts(resource.path("verbs")),
                    Json.text(resource, "group"),
                    resource.path("names"),
                    resource.path("cluster").asBoolean());
        }
        if (everything || from.has("paths")) {
            ObjectNode paths = rule.putArray("nonResourceRules").addObject();
            paths.putArray("verbs").add(everything ? ALL : "get");
            paths.set("nonResourceURLs", everything ? Json.array().add(ALL) : from.path("paths"));
        }
        return schema;
    }

    private static void subjects(ArrayNode subjects, JsonNode from) {
        for (JsonNode user : from.path("users")) {
            subjects.addObject().put("kind", "User").putObject("user").put("name", user.asText());
        }
        for (JsonNode group : from.path("groups")) {
            subjects.addObject().put("kind", "Group").putObject("group").put("name", group.asText());
        }
        for (JsonNode namespace : from.path("accounts")) {
            subjects.addObject()
                    .put("kind", "ServiceAccount")
                    .putObject("serviceAccount")
                    .put("namespace", namespace.asText())
                    .put("name", ALL);
        }
    }

    private static void resources(ObjectNode rule, List<String> verbs, String group, JsonNode names, boolean cluster) {
        ObjectNode resources = rule.withArray("resourceRules").addObject();
        verbs.forEach(resources.putArray("verbs")::add);
        resources.putArray("apiGroups").add(group);
        resources.set("resources", names);
        if (cluster) {
            resources.put("clusterScope", true);
        }
        resources.putArray("namespaces").add(ALL);
    }
}
