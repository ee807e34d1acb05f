package dev.troupe.protocol.pod;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.protocol.feed.ChangeFeed;
import java.util.List;

/**
 * The ConfigMap with the names of the keys that verify tokens of service accounts. All nodes receive it, and renew the
 * tokens of their pods if the key of these is gone.
 */
public final class PublishedTokenKeys {
    public static final ResourceKey KEY =
            new ResourceKey(Resources.CONFIG_MAPS, "kube-system", "troupe-service-account-key-ids");

    private static final String IDS = "ids";

    private PublishedTokenKeys() {}

    /** The content of the ConfigMap. */
    public static ObjectNode configMap(List<String> ids) {
        ObjectNode map = Json.object().put("apiVersion", "v1").put("kind", "ConfigMap");
        map.putObject("metadata").put("namespace", KEY.namespace()).put("name", KEY.name());
        ArrayNode list = Json.array();
        ids.forEach(list::add);
        map.putObject("data").put(IDS, list.toString());
        return map;
    }

    /** Whether a key verifies tokens, as far as this node knows. */
    public static boolean contain(ChangeFeed feed, String id) {
        return feed.find(KEY)
                .map(map -> Json.text(map.tree().path("data"), IDS))
                .map(ids -> ids.contains('"' + id + '"'))
                .orElse(true);
    }
}
