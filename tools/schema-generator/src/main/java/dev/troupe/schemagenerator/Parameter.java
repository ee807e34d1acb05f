package dev.troupe.schemagenerator;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.schemagenerator.TypeModel.Field;
import java.util.ArrayList;
import java.util.List;

/**
 * A parameter of an operation.
 *
 * @param in {@code query} or {@code path}
 * @param type {@code string}, {@code integer}, {@code boolean}
 */
record Parameter(String name, String in, String type, String description) {
    static final Parameter NAMESPACE = new Parameter("namespace", "path", "string", "The object's namespace.");
    static final Parameter NAME = new Parameter("name", "path", "string", "The object's name.");

    private static final Parameter PRETTY = query("pretty", "string", "If true, the response is indented.");
    private static final Parameter DRY_RUN =
            query("dryRun", "string", "All processes the request without storing the result.");
    private static final Parameter FIELD_MANAGER =
            query("fieldManager", "string", "The manager of the changed fields: at most 128 printable characters.");
    private static final Parameter FIELD_VALIDATION = query(
            "fieldValidation",
            "string",
            "The treatment of unknown and duplicate fields: Ignore drops them, Warn drops them with a warning, Strict "
                    + "rejects the request.");
    private static final Parameter RESOURCE_VERSION =
            query("resourceVersion", "string", "The version of the data that the response may be based on.");

    static final List<Parameter> GET = List.of(PRETTY, RESOURCE_VERSION);
    static final List<Parameter> WRITE = List.of(PRETTY, DRY_RUN, FIELD_MANAGER, FIELD_VALIDATION);
    static final List<Parameter> PATCH = List.of(
            PRETTY,
            DRY_RUN,
            FIELD_MANAGER,
            FIELD_VALIDATION,
            query("force", "boolean", "Takes ownership of fields that other managers own. Only for apply patches."));
    static final List<Parameter> DELETE = List.of(
            PRETTY,
            DRY_RUN,
            query("gracePeriodSeconds", "integer", "The object's grace period; 0 terminates it immediately."),
            query("orphanDependents", "boolean", "Deprecated: use propagationPolicy."),
            query("propagationPolicy", "string", "The treatment of dependents: Orphan, Background or Foreground."));
    static final List<Parameter> LIST = List.of(
            PRETTY,
            RESOURCE_VERSION,
            query("resourceVersionMatch", "string", "How resourceVersion is interpreted: Exact or NotOlderThan."),
            query("labelSelector", "string", "Returns only objects whose labels match."),
            query("fieldSelector", "string", "Returns only objects whose fields match."),
            query("limit", "integer", "The maximum number of objects; continue requests the next ones."),
            query("continue", "string", "The continue token of the previous response."),
            query("timeoutSeconds", "integer", "The timeout of the request."),
            query("watch", "boolean", "Streams changes instead of returning a list."),
            query("allowWatchBookmarks", "boolean", "Allows bookmarks in a watch."),
            query("sendInitialEvents", "boolean", "Starts a watch with the existing objects."));

    private static Parameter query(String name, String type, String description) {
        return new Parameter(name, "query", type, description);
    }

    /** The fields of an options type as query parameters. */
    static List<Parameter> ofOptions(TypeModel options) {
        List<Parameter> parameters = new ArrayList<>();
        for (Field field : options.fields()) {
            if (field.number() > 0 && !(field.shape() instanceof Shape.Reference)) {
                String type = field.shape() instanceof Shape.Scalar scalar
                        ? SchemaNodes.plain(scalar).path("type").asText()
                        : "string";
                parameters.add(query(field.name(), type, field.description()));
            }
        }
        return parameters;
    }

    ObjectNode toNode(Dialect dialect) {
        ObjectNode node = JsonNodeFactory.instance.objectNode();
        node.put("name", name).put("in", in);
        if (!description.isEmpty()) {
            node.put("description", description);
        }
        if (in.equals("path")) {
            node.put("required", true);
        }
        ObjectNode schema = dialect == Dialect.V2 ? node : node.putObject("schema");
        schema.put("type", type).put("uniqueItems", true);
        return node;
    }
}
