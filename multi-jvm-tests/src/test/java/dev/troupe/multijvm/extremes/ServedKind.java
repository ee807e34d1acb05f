package dev.troupe.multijvm.extremes;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.ApiPaths;
import dev.troupe.api.Json;
import dev.troupe.multijvm.Api;
import dev.troupe.multijvm.SeveralNodes;
import java.util.ArrayList;
import java.util.List;

/**
 * A kind or a subresource in one version, as discovery describes it.
 *
 * @param resource the plural, or the name of a subresource
 */
record ServedKind(
        String apiVersion,
        String kind,
        String resource,
        boolean namespaced,
        List<String> verbs,
        Field schema,
        List<ServedKind> subresources) {

    static String apiVersion(String group, String version) {
        return group.isEmpty() ? version : group + '/' + version;
    }

    /** Every kind that can be created, in every version. */
    static List<ServedKind> discover(Api api) {
        List<String> apiVersions = new ArrayList<>(List.of("v1"));
        for (JsonNode group : SeveralNodes.read(api, ApiPaths.GROUPS).path("groups")) {
            apiVersions.addAll(group.path("versions").findValuesAsText("groupVersion"));
        }
        List<ServedKind> kinds = new ArrayList<>();
        for (String apiVersion : apiVersions.stream().sorted().toList()) {
            String path = ApiPaths.groupVersion(apiVersion);
            List<JsonNode> written = SeveralNodes.read(api, path)
                    .path("resources")
                    .valueStream()
                    .filter(ServedKind::takesObjects)
                    .toList();
            if (!written.isEmpty()) {
                JsonNode document = Bodies.read(api.get("/openapi/v3" + path).body());
                kinds.addAll(below("", written, apiVersion, document));
            }
        }
        return kinds;
    }

    /** Subresources with options, such as {@code exec}, open a stream instead. */
    private static boolean takesObjects(JsonNode resource) {
        List<String> verbs = Json.texts(resource.path("verbs"));
        return (verbs.contains("create") || verbs.contains("update"))
                && !Json.text(resource, "kind").endsWith("Options");
    }

    private static List<ServedKind> below(String prefix, List<JsonNode> all, String groupVersion, JsonNode document) {
        List<ServedKind> kinds = new ArrayList<>();
        for (JsonNode resource : all) {
            String name = Json.text(resource, "name");
            if (name.startsWith(prefix) && name.indexOf('/', prefix.length()) < 0) {
                String apiVersion = resource.has("version")
                        ? apiVersion(Json.text(resource, "group"), Json.text(resource, "version"))
                        : groupVersion;
                String kind = Json.text(resource, "kind");
                kinds.add(new ServedKind(
                        apiVersion,
                        kind,
                        name.substring(prefix.length()),
                        resource.path("namespaced").asBoolean(),
                        Json.texts(resource.path("verbs")),
                        Field.ofKind(document, apiVersion, kind),
                        below(name + '/', all, groupVersion, document)));
            }
        }
        return kinds;
    }

    /** Reviews and bindings are not. */
    boolean isStored() {
        return verbs.contains("list");
    }

    String collection(String namespace) {
        return ApiPaths.collection(apiVersion, resource, namespaced ? namespace : "");
    }

    /** The name without a version, as {@code deployments.apps}. */
    String qualifiedName() {
        int slash = apiVersion.indexOf('/');
        return slash < 0 ? resource : resource + '.' + apiVersion.substring(0, slash);
    }

    @Override
    public String toString() {
        return apiVersion + '/' + resource;
    }
}
