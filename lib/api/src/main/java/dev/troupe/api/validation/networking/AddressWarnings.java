package dev.troupe.api.validation.networking;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.IpAddress;
import dev.troupe.api.IpNetwork;
import dev.troupe.api.validation.common.Errors;
import dev.troupe.api.validation.common.Fields;
import dev.troupe.api.validation.common.KindWarnings;
import dev.troupe.api.validation.common.Path;
import java.util.List;

/** Warns about valid addresses and networks in a notation that some programs misinterpret. */
public final class AddressWarnings {
    public static final KindWarnings NETWORK_POLICY =
            KindWarnings.ofContent((policy, warnings) -> policy(Fields.object(policy, "spec"), warnings));

    private static final String MANAGED_BY = "endpointslice.kubernetes.io/managed-by";

    private AddressWarnings() {}

    static void addresses(JsonNode object, String list, Path path, List<String> warnings) {
        int i = 0;
        for (JsonNode address : Fields.list(object, list)) {
            address(Fields.text(address), path.child(list).index(i++), warnings);
        }
    }

    static void address(String text, Path path, List<String> warnings) {
        IpAddress.read(text)
                .map(IpAddress::toString)
                .filter(canonical -> !canonical.equals(text))
                .ifPresent(canonical -> warnings.add(path + ": IPv6 address " + Errors.quote(text)
                        + " should be in RFC 5952 canonical format (" + Errors.quote(canonical) + ")"));
    }

    static void network(String text, Path path, List<String> warnings) {
        IpNetwork.around(text).ifPresent(network -> {
            IpAddress address = IpAddress.parse(text.substring(0, text.indexOf('/')));
            if (!address.equals(network.base())) {
                warnings.add(path + ": CIDR value " + Errors.quote(text) + " is ambiguous in this context (should be "
                        + Errors.quote(network.toString()) + " or " + Errors.quote(address + "/" + address.bits())
                        + "?)");
            } else if (!network.toString().equals(text)) {
                warnings.add(path + ": IPv6 CIDR value " + Errors.quote(text)
                        + " should be in RFC 5952 canonical format (" + Errors.quote(network.toString()) + ")");
            }
        });
    }

    public static void pod(JsonNode spec, Path path, List<String> warnings) {
        addresses(Fields.object(spec, "dnsConfig"), "nameservers", path.child("dnsConfig"), warnings);
        int i = 0;
        for (JsonNode alias : Fields.list(spec, "hostAliases")) {
            address(
                    Fields.text(alias, "ip"),
                    path.child("hostAliases").index(i++).child("ip"),
                    warnings);
        }
    }

    public static void endpoints(JsonNode endpoints, List<String> warnings) {
        int i = 0;
        for (JsonNode subset : Fields.list(endpoints, "subsets")) {
            Path at = Path.root("subsets").index(i++);
            for (String list : List.of("addresses", "notReadyAddresses")) {
                int j = 0;
                for (JsonNode address : Fields.list(subset, list)) {
                    Path place = at.child(list).index(j++).child("ip");
                    address(Fields.text(address, "ip"), place, warnings);
                }
            }
        }
    }

    /** No warnings for controllers, which copy existing addresses and ignore warnings. */
    public static void slice(JsonNode slice, List<String> warnings) {
        if (Fields.object(Fields.object(slice, "metadata"), "labels").has(MANAGED_BY)) {
            return;
        }
        int i = 0;
        for (JsonNode endpoint : Fields.list(slice, "endpoints")) {
            addresses(endpoint, "addresses", Path.root("endpoints").index(i++), warnings);
        }
    }

    public static void policy(JsonNode spec, List<String> warnings) {
        peers(spec, "ingress", "from", warnings);
        peers(spec, "egress", "to", warnings);
    }

    private static void peers(JsonNode spec, String direction, String peers, List<String> warnings) {
        int i = 0;
        for (JsonNode rule : Fields.list(spec, direction)) {
            Path at = Path.SPEC.child(direction).index(i++).child(peers);
            int j = 0;
            for (JsonNode peer : Fields.list(rule, peers)) {
                Path block = at.index(j++).child("ipBlock");
                JsonNode networks = Fields.object(peer, "ipBlock");
                network(Fields.text(networks, "cidr"), block.child("cidr"), warnings);
                int k = 0;
                for (JsonNode except : Fields.list(networks, "except")) {
                    network(Fields.text(except), block.child("except").index(k++), warnings);
                }
            }
        }
    }
}
