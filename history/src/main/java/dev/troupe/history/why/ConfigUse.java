package dev.troupe.history.why;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * One reference of a container to a ConfigMap or Secret.
 *
 * @param reads whether the container gets a key in this way
 * @param needs the keys without which it cannot start, with {@link ConfigVersions#WHOLE} for the object
 * @param live whether it gets it as a file that the node updates while the container runs
 */
record ConfigUse(Predicate<String> reads, Set<String> needs, boolean live) {

    static Map<ResourceKey, List<ConfigUse>> of(ComparedPod pod, String container) {
        JsonNode spec = pod.spec(container);
        Collector uses = new Collector(pod.object().key().namespace(), new LinkedHashMap<>());
        Set<String> variables = new HashSet<>();
        for (JsonNode variable : spec.path("env")) {
            variables.add(Json.text(variable, "name"));
            uses.variable(Resources.CONFIG_MAPS, variable.at("/valueFrom/configMapKeyRef"));
            uses.variable(Resources.SECRETS, variable.at("/valueFrom/secretKeyRef"));
        }
        for (JsonNode from : spec.path("envFrom")) {
            Predicate<String> notOverridden = key -> !variables.contains(Json.text(from, "prefix") + key);
            uses.add(Resources.CONFIG_MAPS, from.path("configMapRef"), "name", notOverridden, false);
            uses.add(Resources.SECRETS, from.path("secretRef"), "name", notOverridden, false);
        }
        for (JsonNode mount : spec.path("volumeMounts")) {
            JsonNode volume =
                    ComparedPod.named(pod.object().view().at("/spec/volumes").valueStream(), Json.text(mount, "name"));
            uses.files(Resources.CONFIG_MAPS, volume.path("configMap"), "name", mount);
            uses.files(Resources.SECRETS, volume.path("secret"), "secretName", mount);
            for (JsonNode source : volume.at("/projected/sources")) {
                uses.files(Resources.CONFIG_MAPS, source.path("configMap"), "name", mount);
                uses.files(Resources.SECRETS, source.path("secret"), "name", mount);
            }
        }
        return uses.bySource;
    }

    private record Collector(String namespace, Map<ResourceKey, List<ConfigUse>> bySource) {
        void variable(String resource, JsonNode reference) {
            add(resource, reference, "name", Json.text(reference, "key")::equals, false);
        }

        void files(String resource, JsonNode source, String nameField, JsonNode mount) {
            String subPath = Json.text(mount, "subPath");
            Predicate<String> mounted = path -> subPath.isEmpty() || (path + '/').startsWith(subPath + '/');
            Set<String> items = source.path("items")
                    .valueStream()
                    .filter(item -> mounted.test(Json.text(item, "path")))
                    .map(item -> Json.text(item, "key"))
                    .collect(Collectors.toSet());
            add(
                    resource,
                    source,
                    nameField,
                    source.path("items").isEmpty() ? mounted : items::contains,
                    subPath.isEmpty() && Json.text(mount, "subPathExpr").isEmpty());
        }

        void add(String resource, JsonNode reference, String nameField, Predicate<String> reads, boolean live) {
            String name = Json.text(reference, nameField);
            if (!name.isEmpty()) {
                Set<String> needs = new HashSet<>();
                if (!reference.path("optional").asBoolean()) {
                    needs.add(ConfigVersions.WHOLE);
                    needs.add(Json.text(reference, "key"));
                    reference.path("items").forEach(item -> needs.add(Json.text(item, "key")));
                }
                ResourceKey key = new ResourceKey(resource, namespace, name);
                bySource.computeIfAbsent(key, _ -> new ArrayList<>()).add(new ConfigUse(reads, needs, live));
            }
        }
    }
}
