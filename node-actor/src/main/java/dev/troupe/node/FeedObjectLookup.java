package dev.troupe.node;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.node.plan.ObjectLookup;
import dev.troupe.protocol.feed.ChangeFeed;
import dev.troupe.protocol.feed.FeedFilter;
import dev.troupe.protocol.object.StoredObject;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.Service;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.WeakHashMap;
import org.jspecify.annotations.Nullable;

/** Finds a pod's ConfigMaps, Secrets, Services and RuntimeClass in this node's view of the cluster. */
final class FeedObjectLookup implements ObjectLookup {
    private final ChangeFeed feed;

    /** Each container needs all Services of its namespace. They are parsed once, and kept as long as the feed has them. */
    private final Map<StoredObject, Service> parsed = Collections.synchronizedMap(new WeakHashMap<>());

    FeedObjectLookup(ChangeFeed feed) {
        this.feed = feed;
    }

    @Override
    public @Nullable ConfigMap configMap(String namespace, String name) {
        return find(Resources.CONFIG_MAPS, namespace, name, ConfigMap.class);
    }

    @Override
    public @Nullable Secret secret(String namespace, String name) {
        return find(Resources.SECRETS, namespace, name, Secret.class);
    }

    @Override
    public @Nullable Service service(String namespace, String name) {
        return feed.find(new ResourceKey(Resources.SERVICES, namespace, name))
                .map(this::service)
                .orElse(null);
    }

    @Override
    public @Nullable String runtimeHandler(String runtimeClass) {
        return feed.find(ResourceKey.clusterScoped(Resources.RUNTIME_CLASSES, runtimeClass))
                .map(object -> Json.text(object.tree(), "handler"))
                .orElse(null);
    }

    @Override
    public List<Service> services(String namespace) {
        return feed.list(FeedFilter.of(Resources.SERVICES).inNamespace(namespace)).objects().stream()
                .map(this::service)
                .toList();
    }

    private Service service(StoredObject object) {
        return parsed.computeIfAbsent(object, first -> {
            ObjectNode needed = Json.object();
            needed.putObject("metadata").put("name", object.key().name());
            needed.set("spec", object.tree().withObjectProperty("spec").retain("clusterIP", "ports"));
            return Json.as(needed, Service.class);
        });
    }

    private <T> @Nullable T find(String resource, String namespace, String name, Class<T> type) {
        if (name.isEmpty()) {
            return null;
        }
        return feed.find(new ResourceKey(resource, namespace, name))
                .map(object -> object.as(type))
                .orElse(null);
    }
}
