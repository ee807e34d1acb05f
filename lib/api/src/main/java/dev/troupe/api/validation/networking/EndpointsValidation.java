package dev.troupe.api.validation.networking;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.IpAddress;
import dev.troupe.api.IpNetwork;
import dev.troupe.api.validation.common.Addresses;
import dev.troupe.api.validation.common.Errors;
import dev.troupe.api.validation.common.Fields;
import dev.troupe.api.validation.common.KindValidation;
import dev.troupe.api.validation.common.NameRule;
import dev.troupe.api.validation.common.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Validates Endpoints and EndpointSlices: valid addresses that do not refer to the local machine. */
public final class EndpointsValidation implements KindValidation {
    private static final long MAX_PORT = 65_535;
    private static final List<String> ADDRESS_TYPES = List.of("FQDN", "IPv4", "IPv6");
    private static final IpAddress UNSPECIFIED_V6 = IpAddress.parse("::");
    private static final Map<String, List<IpNetwork>> SPECIAL = Map.of(
            "may not be in the loopback range (127.0.0.0/8, ::1/128)",
            networks("127.0.0.0/8", "::1/128"),
            "may not be in the link-local range (169.254.0.0/16, fe80::/10)",
            networks("169.254.0.0/16", "fe80::/10"),
            // Kubernetes' text; the actual network is smaller.
            "may not be in the link-local multicast range (224.0.0.0/24, ff02::/10)",
            networks("224.0.0.0/24", "ff02::/16"));

    private static List<IpNetwork> networks(String... texts) {
        return Stream.of(texts).map(IpNetwork::parse).toList();
    }

    @Override
    public void create(ObjectNode object, Errors errors) {
        String type = Fields.text(object, "addressType");
        if (!Fields.text(object, "kind").equals("EndpointSlice") || ADDRESS_TYPES.contains(type)) {
            return;
        }
        if (type.isEmpty()) {
            errors.required(Path.root("addressType"));
        } else {
            errors.notSupported(Path.root("addressType"), type, ADDRESS_TYPES);
        }
    }

    @Override
    public NameRule names() {
        return NameRule.DNS_SUBDOMAIN;
    }

    @Override
    public void content(ObjectNode object, Errors errors) {
        JsonNode subsets = Fields.list(object, "subsets");
        for (int i = 0; i < subsets.size(); i++) {
            Path subset = Path.root("subsets").index(i);
            for (String list : new String[] {"addresses", "notReadyAddresses"}) {
                JsonNode addresses = Fields.list(subsets.get(i), list);
                for (int k = 0; k < addresses.size(); k++) {
                    Path path = subset.child(list).index(k).child("ip");
                    String address = Fields.text(addresses.get(k), "ip");
                    Addresses.ip(address, path, errors);
                    special(address, path, errors);
                }
            }
            ports(Fields.list(subsets.get(i), "ports"), subset.child("ports"), errors);
        }
        slice(object, errors);
        ports(Fields.list(object, "ports"), Path.root("ports"), errors);
    }

    private static void slice(ObjectNode object, Errors errors) {
        String type = Fields.text(object, "addressType");
        JsonNode endpoints = Fields.list(object, "endpoints");
        for (int i = 0; i < endpoints.size() && !type.equals("FQDN"); i++) {
            JsonNode addresses = Fields.list(endpoints.get(i), "addresses");
            for (int k = 0; k < addresses.size(); k++) {
                Path all = Path.root("endpoints").index(i).child("addresses");
                String address = Fields.text(addresses.get(k));
                Addresses.ip(address, all.index(k), errors);
                boolean other = IpAddress.read(address)
                        .filter(read -> read.isV4() != type.equals("IPv4"))
                        .isPresent();
                if (other) {
                    errors.invalid(all, address, "must be an " + type + " address");
                }
                special(address, all.index(k), errors);
            }
        }
    }

    /** Refuses addresses that refer to a different machine on each node. */
    static void special(String text, Path path, Errors errors) {
        Optional<IpAddress> address = IpAddress.read(text);
        if (address.isEmpty()) {
            return;
        }
        if (text.equals("0.0.0.0") || address.get().equals(UNSPECIFIED_V6)) {
            errors.invalid(path, text, "may not be unspecified (" + text + ")");
        }
        SPECIAL.forEach((why, networks) -> {
            if (networks.stream().anyMatch(network -> network.contains(address.get()))) {
                errors.invalid(path, text, why);
            }
        });
    }

    private static void ports(JsonNode ports, Path path, Errors errors) {
        for (int i = 0; i < ports.size(); i++) {
            if (ports.get(i).has("port")) {
                errors.inRange(path.index(i).child("port"), Fields.number(ports.get(i), "port"), 1, MAX_PORT);
            }
        }
    }
}
