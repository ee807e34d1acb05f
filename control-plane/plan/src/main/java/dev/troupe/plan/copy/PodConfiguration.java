package dev.troupe.plan.copy;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.protocol.feed.ChangeFeed;
import dev.troupe.protocol.object.StoredObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the ConfigMaps, Secrets and keys without which a node does not start a pod. */
final class PodConfiguration {
    /** Every namespace gets it from a controller that a copy does not run. */
    private static final String ROOT_CA = "kube-root-ca.crt";

    private final String namespace;
    private final ChangeFeed feed;
    private final List<String> missing = new ArrayList<>();

    private PodConfiguration(String namespace, ChangeFeed feed) {
        this.namespace = namespace;
        this.feed = feed;
    }

    /** A sentence about the first one that does not exist. */
    static Optional<String> firstMissing(StoredObject pod, ChangeFeed feed) {
        PodConfiguration needs = new PodConfiguration(pod.key().namespace(), feed);
        JsonNode spec = pod.view().path("spec");
        spec.path("volumes").forEach(needs::volume);
        spec.path("initContainers").forEach(needs::container);
        spec.path("containers").forEach(needs::container);
        return needs.missing.stream().findFirst();
    }

    private void volume(JsonNode volume) {
        require(Resources.CONFIG_MAPS, volume.path("configMap"), "name");
        require(Resources.SECRETS, volume.path("secret"), "secretName");
        for (JsonNode source : volume.at("/projected/sources")) {
            require(Resources.CONFIG_MAPS, source.path("configMap"), "name");
            require(Resources.SECRETS, source.path("secret"), "name");
        }
    }

    private void container(JsonNode container) {
        for (JsonNode source : container.path("envFrom")) {
            require(Resources.CONFIG_MAPS, source.path("configMapRef"), "name");
            require(Resources.SECRETS, source.path("secretRef"), "name");
        }
        for (JsonNode variable : container.path("env")) {
            require(Resources.CONFIG_MAPS, variable.at("/valueFrom/configMapKeyRef"), "name");
            require(Resources.SECRETS, variable.at("/valueFrom/secretKeyRef"), "name");
        }
    }

    private void require(String resource, JsonNode reference, String nameField) {
        String name = Json.text(reference, nameField);
        if (name.isEmpty()
                || name.contains("/")
                || name.equals(ROOT_CA)
                || reference.path("optional").asBoolean()) {
            return;
        }
        String what = (resource.equals(Resources.SECRETS) ? "Secret \"" : "ConfigMap \"") + name + '"';
        Optional<StoredObject> found = feed.find(new ResourceKey(resource, namespace, name));
        if (found.isEmpty()) {
            missing.add(what + " does not exist");
            return;
        }
        JsonNode content = found.get().view();
        Stream.concat(Stream.of(reference), reference.path("items").valueStream())
                .map(item -> Json.text(item, "key"))
                .filter(key -> !key.isEmpty()
                        && !content.path("data").has(key)
                        && !content.path("binaryData").has(key))
                .forEach(key -> missing.add(what + " has no key \"" + key + '"'));
    }
}
