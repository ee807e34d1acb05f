package dev.troupe.customresource;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.troupe.api.Json;
import dev.troupe.api.KindDefinition;
import dev.troupe.api.KindDefinition.ScalePaths;
import dev.troupe.api.KindDefinition.Subresource;
import dev.troupe.api.format.ObjectFormat;
import dev.troupe.api.format.VersionFormats;
import dev.troupe.customresource.definition.VersionOrder;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** The kind that a CustomResourceDefinition adds to the API. Schemas are read at their first use, because many are large. */
public final class CustomDefinition implements VersionFormats {
    private static final List<String> OBJECT_VERBS = List.of("get", "patch", "update");

    private final JsonNode definition;
    private final long revision;
    private final List<String> served;
    private final Map<String, KindDefinition> kinds = new ConcurrentHashMap<>();
    private final Map<String, ObjectFormat> formats = new ConcurrentHashMap<>();

    private CustomDefinition(JsonNode definition, long revision) {
        this.definition = definition;
        this.revision = revision;
        this.served = versions()
                .filter(version -> version.path("served").asBoolean())
                .map(version -> Json.text(version, "name"))
                .sorted(VersionOrder.preferredFirst())
                .toList();
    }

    /**
     * The kind in its stored version.
     *
     * @param definition a valid CustomResourceDefinition
     */
    public static KindDefinition of(JsonNode definition, long revision) {
        CustomDefinition custom = new CustomDefinition(definition, revision);
        return custom.in(custom.stored());
    }

    private Stream<JsonNode> versions() {
        return definition.path("spec").path("versions").valueStream();
    }

    private String stored() {
        return versions()
                .filter(version -> version.path("storage").asBoolean())
                .map(version -> Json.text(version, "name"))
                .findFirst()
                .orElse("");
    }

    @Override
    public List<String> served() {
        return served;
    }

    @Override
    public boolean hasWebhook() {
        return Json.text(definition.path("spec").path("conversion"), "strategy").equals("Webhook");
    }

    @Override
    public JsonNode definition() {
        return definition;
    }

    @Override
    public long revision() {
        return revision;
    }

    @Override
    public KindDefinition in(String version) {
        return kinds.computeIfAbsent(version, this::kind);
    }

    @Override
    public ObjectFormat format(String version) {
        return formats.computeIfAbsent(version, this::read);
    }

    private ObjectFormat read(String name) {
        return new CustomFormat(in(name), name, new CustomVersion(existing(name)));
    }

    private JsonNode existing(String name) {
        JsonNode version = version(name);
        if (version.isMissingNode()) {
            throw new IllegalArgumentException("no such version: " + name);
        }
        return version;
    }

    @Override
    public JsonNode version(String name) {
        return version(definition, name);
    }

    /** The entry of a version in a definition; missing if there is none. */
    static JsonNode version(JsonNode definition, String name) {
        return definition
                .path("spec")
                .path("versions")
                .valueStream()
                .filter(version -> Json.text(version, "name").equals(name))
                .findFirst()
                .orElseGet(MissingNode::getInstance);
    }

    @Override
    public String deprecation(String name) {
        JsonNode version = version(name);
        if (!version.path("deprecated").asBoolean()) {
            return "";
        }
        String own = Json.text(version, "deprecationWarning");
        if (!own.isEmpty()) {
            return own;
        }
        JsonNode spec = definition.path("spec");
        String kind = ' ' + Json.text(spec.path("names"), "kind");
        String group = Json.text(spec, "group") + '/';
        return served.stream()
                .takeWhile(better -> !better.equals(name))
                .filter(better -> !version(better).path("deprecated").asBoolean())
                .findFirst()
                .map(better -> group + name + kind + " is deprecated; use " + group + better + kind)
                .orElse(group + name + kind + " is deprecated");
    }

    private KindDefinition kind(String name) {
        JsonNode version = existing(name);
        JsonNode spec = definition.path("spec");
        JsonNode names = definition.path("status").path("acceptedNames");
        String group = Json.text(spec, "group");
        String kind = Json.text(spec.path("names"), "kind");
        return new KindDefinition(
                group,
                stored(),
                kind,
                Json.text(spec.path("names"), "plural"),
                Json.text(names, "singular"),
                Json.texts(names.path("shortNames")),
                Json.texts(names.path("categories")),
                Json.text(spec, "scope").equals("Namespaced"),
                "",
                subresources(version.path("subresources"), group, name, kind),
                version.path("selectableFields")
                        .valueStream()
                        .map(field -> Json.text(field, "jsonPath").substring(1))
                        .toList(),
                List.of(),
                List.of(),
                true,
                scale(version.path("subresources").path("scale")),
                0,
                KindDefinition.SpecialFields.NONE,
                KindDefinition.Code.NONE,
                this);
    }

    private static List<Subresource> subresources(JsonNode wanted, String group, String version, String kind) {
        List<Subresource> found = new ArrayList<>();
        if (wanted.has("status")) {
            found.add(new Subresource("status", group, version, kind, OBJECT_VERBS));
        }
        if (wanted.has("scale")) {
            found.add(new Subresource("scale", "autoscaling", "v1", "Scale", OBJECT_VERBS));
        }
        return found;
    }

    private static ScalePaths scale(JsonNode scale) {
        return new ScalePaths(
                pointer(Json.text(scale, "specReplicasPath")),
                pointer(Json.text(scale, "statusReplicasPath")),
                pointer(Json.text(scale, "labelSelectorPath")));
    }

    /** {@code .spec.replicas} as {@code /spec/replicas}. */
    private static String pointer(String path) {
        return path.replace('.', '/');
    }
}
