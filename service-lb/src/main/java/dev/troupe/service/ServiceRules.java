package dev.troupe.service;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.Failures;
import dev.troupe.api.IpAddress;
import dev.troupe.api.IpFamily;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.api.WorkLimit;
import dev.troupe.api.view.ObjectMetaView;
import dev.troupe.protocol.network.PeerMachine;
import dev.troupe.service.plan.IngressAccess;
import dev.troupe.service.plan.NodeTopology;
import dev.troupe.service.plan.ServicePort;
import dev.troupe.service.plan.ServiceSpecs;
import dev.troupe.service.plan.ServiceTable;
import dev.troupe.service.port.ServiceListener;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Computes the names, tables and health checks of changed Services. Each Service is computed by itself, so that one that
 * fails keeps no other out of DNS or the rules. For one run of {@link ServiceProxy} at a time.
 */
public final class ServiceRules {
    private final ServiceProxy.Parts parts;
    private final LastGoodTables lastGood;

    /**
     * The current state of a Service.
     *
     * @param service null if it was deleted
     * @param preferred the backend that gets all connections while it is ready
     */
    record Seen(
            @Nullable JsonNode service,
            List<JsonNode> slices,
            NodeTopology place,
            Set<PeerMachine> unreachable,
            Map<String, IpAddress> machines,
            Optional<IpAddress> preferred) {
        List<ServicePort> ports(IpFamily family) {
            List<ServicePort> ports =
                    service == null ? List.of() : ServicePort.of(family, service, slices, place, unreachable);
            return ports.stream()
                    .map(port -> preferred.map(port::preferring).orElse(port))
                    .toList();
        }

        String created() {
            return service == null ? "" : ObjectMetaView.of(service).creationTimestampText();
        }

        int healthPort() {
            return service == null || !ServiceSpecs.hasHealthPort(service)
                    ? 0
                    : service.at("/spec/healthCheckNodePort").asInt();
        }
    }

    ServiceRules(ServiceProxy.Parts parts, LastGoodTables lastGood) {
        this.parts = parts;
        this.lastGood = lastGood;
    }

    /** @param unanswered receives the Services whose health port could not be opened */
    Map<IpFamily, Map<String, ServiceTable>> tables(
            Set<IpFamily> served, Map<String, Seen> seen, IngressAccess ingresses, Set<String> unanswered) {
        Map<IpFamily, Map<String, ServiceTable>> tables = new EnumMap<>(IpFamily.class);
        served.forEach(family -> tables.put(family, new HashMap<>()));
        seen.forEach((name, now) -> {
            updateNames(parts.dns(), name, now.service(), now.slices(), parts.omissions());
            Map<IpFamily, ServiceTable> own = tablesOrLastGood(served, name, now, ingresses, unanswered);
            tables.forEach((family, ofFamily) -> ofFamily.put(name, own.getOrDefault(family, ServiceTable.EMPTY)));
        });
        parts.dns().complete();
        return tables;
    }

    /** Tells DNS of a Service. If that fails, the Service keeps its former names. */
    public static void updateNames(
            ServiceListener dns, String name, @Nullable JsonNode service, List<JsonNode> slices, Omissions omissions) {
        String object = "The DNS entry of Service " + name;
        try {
            WorkLimit.run(() -> dns.update(name, service, slices));
            omissions.settled(object);
        } catch (RuntimeException odd) {
            omissions.leftOut(keyOf(name), object, "is not updated", Failures.text(odd));
        }
    }

    private Map<IpFamily, ServiceTable> tablesOrLastGood(
            Set<IpFamily> served, String name, Seen now, IngressAccess ingresses, Set<String> unanswered) {
        try {
            return WorkLimit.call(() -> tablesOf(served, name, now, ingresses, unanswered));
        } catch (RuntimeException odd) {
            Map<IpFamily, ServiceTable> last = lastGood.fallBack(name, now.service());
            String consequence = last.isEmpty() ? "is not balanced" : "keeps its former rules";
            parts.omissions().leftOut(keyOf(name), "Service " + name, consequence, Failures.text(odd));
            return last;
        }
    }

    private Map<IpFamily, ServiceTable> tablesOf(
            Set<IpFamily> served, String name, Seen now, IngressAccess ingresses, Set<String> unanswered) {
        Map<IpFamily, ServiceTable> tables = new EnumMap<>(IpFamily.class);
        Map<IpFamily, Integer> localBackends = new EnumMap<>(IpFamily.class);
        List<String> withheld = new ArrayList<>();
        for (IpFamily family : served) {
            List<ServicePort> ports = now.ports(family);
            withheld.addAll(parts.packets().access().withheld(ports));
            withheld.addAll(ingresses.withheld(ports));
            tables.put(family, ServiceTable.of(ingresses.granted(ports), now.machines(), now.created()));
            if (!ports.isEmpty()) {
                localBackends.put(family, ServicePort.localBackends(ports));
            }
        }
        lastGood.propose(name, now.service(), tables);
        if (!parts.health().update(name, now.healthPort(), localBackends)) {
            unanswered.add(name);
        }
        if (withheld.isEmpty()) {
            parts.omissions().settled("Service " + name);
        } else {
            String consequence = "does not get " + String.join(", ", withheld);
            parts.omissions().leftOut("Service " + name, consequence, "the machine needs it");
        }
        return tables;
    }

    private static ResourceKey keyOf(String name) {
        return ResourceKey.parse(Resources.SERVICES + '/' + name);
    }
}
