package dev.troupe.workload.guard.plan;

import com.fasterxml.jackson.databind.node.ArrayNode;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.workload.plan.Digests;
import java.util.List;
import java.util.Map;

/** The content of ConfigMaps and Secrets. Within a namespace, they are named {@code RESOURCE/NAME}. */
public final class ConfigContent {
    public static final List<String> RESOURCES = List.of(Resources.CONFIG_MAPS, Resources.SECRETS);

    /** The digest of an object that does not exist. */
    public static final String ABSENT = "";

    static final List<String> FIELDS = List.of("data", "binaryData");

    private ConfigContent() {}

    public static String digest(StoredObject object) {
        ArrayNode all = Json.array();
        for (String field : FIELDS) {
            object.view()
                    .path(field)
                    .propertyStream()
                    .sorted(Map.Entry.comparingByKey())
                    .forEach(entry -> all.add(field).add(entry.getKey()).add(entry.getValue()));
        }
        return Digests.of(Json.write(all));
    }

    public static String name(ResourceKey key) {
        return key.resource() + '/' + key.name();
    }

    public static ResourceKey key(String namespace, String name) {
        int slash = name.indexOf('/');
        return new ResourceKey(name.substring(0, slash), namespace, name.substring(slash + 1));
    }

    /** Formats a name for messages, such as {@code ConfigMap app}. */
    public static String text(String name) {
        return name.replace(Resources.CONFIG_MAPS + '/', "ConfigMap ").replace(Resources.SECRETS + '/', "Secret ");
    }
}
