package dev.troupe.placement.device;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.testkit.Builders;
import dev.troupe.testkit.PodBuilder;
import java.util.List;

/** Objects of dynamic resource allocation for tests, from JSON with single quotes. A backtick stands for a quote in CEL. */
public final class DeviceObjects {
    private DeviceObjects() {}

    public static ObjectNode json(String text) {
        return (ObjectNode) Json.read(text.replace('\'', '"').replace('`', '\''));
    }

    private static ObjectNode object(String kind, String name, String spec) {
        return json("{'apiVersion':'resource.k8s.io/v1','kind':'%s','metadata':{'name':'%s'},'spec':{%s}}"
                .formatted(kind, name, spec));
    }

    /** The class {@code gpu}, of the driver {@code gpu.io}. */
    public static ObjectNode gpuClass(String more) {
        return object("DeviceClass", "gpu", "'selectors':[{'cel':{'expression':'device.driver == `gpu.io`'}}]" + more);
    }

    /** A whole pool with the node's name. */
    public static ObjectNode slice(String node, String devices) {
        return slice(node, node, 1, 1, "'nodeName':'" + node + "','devices':[" + devices + ']');
    }

    public static ObjectNode slice(String name, String pool, int generation, int slices, String fields) {
        return object(
                "ResourceSlice",
                name,
                "'driver':'gpu.io','pool':{'name':'%s','generation':%d,'resourceSliceCount':%d},%s"
                        .formatted(pool, generation, slices, fields));
    }

    /** @param devices the fields of {@code spec.devices} */
    public static ObjectNode claim(String name, String devices) {
        ObjectNode claim = object("ResourceClaim", name, "'devices':{" + devices + '}');
        Json.child(claim, "metadata").put("namespace", "default");
        return claim;
    }

    /** One request {@code r} of the class {@code gpu}. */
    public static String request(String more) {
        return "'requests':[{'name':'r','exactly':{'deviceClassName':'gpu'" + more + "}}]";
    }

    public static PodBuilder pod(String name, String... claims) {
        return Builders.pod("default", name).with(tree -> {
            ArrayNode entries = Json.child(tree, "spec").putArray("resourceClaims");
            for (String claim : claims) {
                entries.addObject().put("name", claim).put("resourceClaimName", claim);
            }
        });
    }

    /** The names of an allocation's devices. */
    public static List<String> devices(JsonNode allocation) {
        return allocation
                .at("/devices/results")
                .valueStream()
                .map(result -> Json.text(result, "device"))
                .toList();
    }
}
