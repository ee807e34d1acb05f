package dev.troupe.service.dns;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.IpAddress;
import dev.troupe.api.Json;
import dev.troupe.api.view.ObjectMetaView;
import dev.troupe.service.plan.ClusterIps;
import dev.troupe.service.plan.ServiceSpecs;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.xbill.DNS.AAAARecord;
import org.xbill.DNS.ARecord;
import org.xbill.DNS.CNAMERecord;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Name;
import org.xbill.DNS.PTRRecord;
import org.xbill.DNS.Record;
import org.xbill.DNS.ReverseMap;
import org.xbill.DNS.SRVRecord;
import org.xbill.DNS.TextParseException;

/**
 * The records of one Service and its endpoints, by Kubernetes' DNS specification 1.1. Names are in lower case,
 * absolute, and end with a dot.
 *
 * @see <a href="https://github.com/kubernetes/dns/blob/master/docs/specification.md">DNS-Based Service Discovery</a>
 */
final class ServiceNames {
    /** For a deleted Service. */
    static final ServiceNames NONE = new ServiceNames(".");

    private static final int WEIGHT = 100;
    private static final int HIGHEST_PORT = 65_535;

    private final String domain;
    private final Map<String, List<Record>> records = new HashMap<>();
    private final Set<String> branches = new HashSet<>();

    private ServiceNames(String domain) {
        this.domain = domain;
    }

    /**
     * @param domain as {@code cluster.local.}
     * @param service the Service object
     * @param slices its EndpointSlices
     */
    static ServiceNames of(String domain, JsonNode service, Collection<? extends JsonNode> slices) {
        ServiceNames names = new ServiceNames(domain);
        ObjectMetaView metadata = ObjectMetaView.of(service);
        String owner = metadata.name() + "." + metadata.namespace() + ".svc." + domain;
        names.service(service, owner, slices);
        return names;
    }

    /** Records that were made before, of any Services. */
    static ServiceNames of(String domain, List<Record> records) {
        ServiceNames names = new ServiceNames(domain);
        for (Record record : records) {
            String owner = record.getName().toString();
            names.records.computeIfAbsent(owner, _ -> new ArrayList<>()).add(record);
            names.branch(owner);
        }
        return names;
    }

    /** Records by their names. */
    Map<String, List<Record>> records() {
        return records;
    }

    /** All names that exist because of the Service: those with records, and their parents. */
    Set<String> branches() {
        return branches;
    }

    private interface Making {
        Record of(Name name);
    }

    /** Leaves out records whose names are not valid in DNS. */
    private void add(String owner, Making making) {
        Name name = name(owner);
        if (name != null) {
            List<Record> all = records.computeIfAbsent(owner, n -> new ArrayList<>());
            Record made = making.of(name);
            if (!all.contains(made)) {
                all.add(made);
            }
            branch(owner);
        }
    }

    /** The parents of a name exist too, without records of their own. */
    private void branch(String owner) {
        String above = owner;
        while (above.endsWith(domain) && branches.add(above) && !above.equals(domain)) {
            above = above.substring(above.indexOf('.') + 1);
        }
    }

    static @Nullable Name name(String text) {
        try {
            return Name.fromString(text);
        } catch (TextParseException e) {
            return null;
        }
    }

    private void service(JsonNode service, String owner, Collection<? extends JsonNode> slices) {
        JsonNode spec = service.path("spec");
        if (Json.text(spec, "type").equals("ExternalName")) {
            String external = Json.text(spec, "externalName");
            Name target = name(external.endsWith(".") ? external : external + ".");
            if (target != null) {
                add(owner, name -> new CNAMERecord(name, DClass.IN, ClusterNames.TTL_SECONDS, target));
            }
        } else if (Json.text(spec, "clusterIP").equals(ServiceSpecs.HEADLESS)) {
            branch(owner);
            boolean unready = spec.path("publishNotReadyAddresses").asBoolean();
            slices.forEach(slice -> headless(owner, slice, unready));
        } else if (!Json.text(spec, "clusterIP").isEmpty()) {
            ClusterIps.of(service).forEach(address -> address(owner, address, true));
            spec.path("ports").forEach(port -> port(owner, owner, port));
        }
    }

    private void headless(String owner, JsonNode slice, boolean unready) {
        for (JsonNode endpoint : slice.path("endpoints")) {
            boolean ready = unready || endpoint.path("conditions").path("ready").asBoolean(true);
            if (!ready) {
                continue;
            }
            for (JsonNode text : endpoint.path("addresses")) {
                IpAddress.read(text.asText()).ifPresent(address -> {
                    String hostname = Json.text(endpoint, "hostname");
                    String own = (hostname.isEmpty() ? label(address) : hostname) + "." + owner;
                    address(owner, address, false);
                    address(own, address, true);
                    slice.path("ports").forEach(port -> port(owner, own, port));
                });
            }
        }
    }

    /** {@code 10-17-1-2} or {@code fd17--1-2}; a host's name must not end with a hyphen. */
    private static String label(IpAddress address) {
        String label = address.toString().replace(address.isV4() ? '.' : ':', '-');
        return label.endsWith("-") ? label + "0" : label;
    }

    private void address(String owner, IpAddress address, boolean back) {
        add(owner, name -> record(name, address));
        Name target = name(owner);
        if (back && target != null) {
            add(
                    ReverseMap.fromAddress(address.toInetAddress()).toString(),
                    name -> new PTRRecord(name, DClass.IN, ClusterNames.TTL_SECONDS, target));
        }
    }

    /** An A or AAAA record. */
    static Record record(Name name, IpAddress address) {
        return address.isV4()
                ? new ARecord(name, DClass.IN, ClusterNames.TTL_SECONDS, address.toInetAddress())
                : new AAAARecord(name, DClass.IN, ClusterNames.TTL_SECONDS, address.toInetAddress());
    }

    private void port(String owner, String target, JsonNode port) {
        String portName = Json.text(port, "name");
        Name to = name(target);
        int number = port.path("port").asInt();
        if (!portName.isEmpty() && to != null && number > 0 && number <= HIGHEST_PORT) {
            String protocol = Json.text(port, "protocol").toLowerCase(Locale.ROOT);
            add(
                    "_" + portName + "._" + protocol + "." + owner,
                    name -> new SRVRecord(name, DClass.IN, ClusterNames.TTL_SECONDS, 0, WEIGHT, number, to));
        }
    }
}
