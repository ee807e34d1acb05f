package dev.troupe.service.policy.plan;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.IpAddress;
import dev.troupe.api.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * A pod's port on the node's bridge, and the addresses that belong to it.
 *
 * @param device the node's end of the pod's veth pair
 * @param mac the hardware address of the pod's end
 */
public record PodPort(String device, String mac, List<IpAddress> addresses) {
    private static final Pattern DEVICE = Pattern.compile("veth[0-9a-f]{1,11}");
    private static final Pattern MAC = Pattern.compile("\\p{XDigit}{2}(:\\p{XDigit}{2}){5}");

    public PodPort {
        addresses = List.copyOf(addresses);
        if (!DEVICE.matcher(device).matches()) {
            throw new IllegalArgumentException("not the name of a veth device: " + device);
        }
        if (!MAC.matcher(mac).matches()) {
            throw new IllegalArgumentException("not a hardware address: " + mac);
        }
        if (addresses.isEmpty()) {
            throw new IllegalArgumentException("the pod behind " + device + " has no address");
        }
    }

    /**
     * Reads the result of the CNI plugins. The plugin {@code bridge} lists the bridge, the node's end and the pod's end, in
     * this order, and chained plugins append their devices.
     *
     * @throws IllegalArgumentException if the result has another form
     */
    public static PodPort ofCniResult(JsonNode result) {
        List<IpAddress> addresses = new ArrayList<>();
        for (JsonNode ip : result.path("ips")) {
            String withPrefixLength = Json.text(ip, "address");
            addresses.add(IpAddress.parse(withPrefixLength.split("/", -1)[0]));
        }
        JsonNode devices = result.path("interfaces");
        return new PodPort(Json.text(devices.path(1), "name"), Json.text(devices.path(2), "mac"), addresses);
    }
}
