package dev.troupe.vxlan.plan;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import java.util.List;
import java.util.stream.Stream;

/**
 * The CNI plugins that run after Troupe's own for each pod.
 *
 * @param plugins their configurations, in order
 */
public record PluginChain(List<JsonNode> plugins) {
    /** The plugin that limits a pod's traffic as its annotations say. */
    public static final String BANDWIDTH = "bandwidth";

    public static final PluginChain NONE = new PluginChain(List.of());

    /** @throws IllegalArgumentException if one does not name its program */
    public PluginChain {
        plugins = List.copyOf(plugins);
        for (JsonNode plugin : plugins) {
            if (!Json.text(plugin, "type").matches("\\w[\\w.-]*")) {
                throw new IllegalArgumentException(
                        "each of troupe.network.chained-plugins needs a type, the name of its program: " + plugin);
            }
        }
    }

    /** Returns the plugins that follow the first one in a network configuration. */
    public static PluginChain of(String conflist) {
        return new PluginChain(
                Json.read(conflist).path("plugins").valueStream().skip(1).toList());
    }

    public boolean has(String type) {
        return plugins.stream().anyMatch(plugin -> Json.text(plugin, "type").equals(type));
    }

    /** Returns the same chain with the plugin {@link #BANDWIDTH}. */
    public PluginChain withBandwidth() {
        ObjectNode plugin = Json.object().put("type", BANDWIDTH);
        plugin.putObject("capabilities").put(BANDWIDTH, true);
        return has(BANDWIDTH)
                ? this
                : new PluginChain(
                        Stream.concat(plugins.stream(), Stream.of(plugin)).toList());
    }

    /** A network configuration with these plugins after its first one, and no others. */
    public String into(String conflist) {
        ObjectNode list = (ObjectNode) Json.read(conflist);
        ArrayNode all = Json.array().add(list.path("plugins").path(0)).addAll(plugins);
        return list.set("plugins", all).toPrettyString() + "\n";
    }
}
