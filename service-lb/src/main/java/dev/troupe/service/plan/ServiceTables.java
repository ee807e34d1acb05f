package dev.troupe.service.plan;

import dev.troupe.api.IpFamily;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The content of a node's table for all Services, one by one, so that a change does not depend on their number. Several
 * Services may want one address and port ({@code externalIPs}): the {@link PortClaim}s decide.
 */
public final class ServiceTables {
    private final Map<String, ServiceTable> wanted = new LinkedHashMap<>();
    private final Map<String, Map<String, PortClaim>> claimants = new HashMap<>();
    private final Map<String, Set<String>> sharers = new HashMap<>();
    private final Set<BackendSelectionChain> made = new HashSet<>();
    private final IpFamily family;
    private final ServiceTableScript script;

    public ServiceTables(IpFamily family) {
        this.family = family;
        this.script = new ServiceTableScript(family);
    }

    /**
     * The result of a change.
     *
     * @param before the old content for the changed Services
     * @param after the new content for the same Services
     * @param script updates the table
     */
    public record Step(ServiceTable before, ServiceTable after, String script) {}

    /** Sets the content for some Services, {@link ServiceTable#EMPTY} for a deleted one. */
    public Step change(Map<String, ServiceTable> changes) {
        Set<String> concerned = new HashSet<>(changes.keySet());
        changes.forEach((service, table) -> {
            Stream.of(wanted.getOrDefault(service, ServiceTable.EMPTY), table)
                    .flatMap(content -> content.claims().keySet().stream())
                    .forEach(key -> concerned.addAll(
                            claimants.getOrDefault(key, Map.of()).keySet()));
            // A load balancer's address stays in the table while one Service has it, so one other Service is enough.
            Stream.of(wanted.getOrDefault(service, ServiceTable.EMPTY), table)
                    .flatMap(content -> content.balancers().stream())
                    .forEach(address -> sharers.getOrDefault(address, Set.of()).stream()
                            .filter(other -> !changes.containsKey(other))
                            .findAny()
                            .ifPresent(concerned::add));
        });
        ServiceTable before = effective(concerned);
        changes.forEach(this::replace);
        ServiceTable after = effective(concerned);
        return new Step(before, after, chains(after) + script.delta(before, after));
    }

    /** Creates missing shared chains; they are never deleted, since they are few. */
    private String chains(ServiceTable table) {
        return table.choices().stream()
                .filter(made::add)
                .map(chain -> chain.script(family))
                .collect(Collectors.joining());
    }

    /** The names of the Services that have content. */
    public List<String> names() {
        return List.copyOf(wanted.keySet());
    }

    /** The script that fills a table without Services with these only. It changes nothing here. */
    public String fillWith(List<String> services) {
        ServiceTable some = effective(Set.copyOf(services));
        return some.choices().stream().map(chain -> chain.script(family)).collect(Collectors.joining())
                + script.delta(ServiceTable.EMPTY, some);
    }

    /** The script that fills a table without Services. */
    public String fill() {
        made.clear();
        ServiceTable all = all();
        return chains(all) + script.delta(ServiceTable.EMPTY, all);
    }

    private void replace(String service, ServiceTable table) {
        for (String key :
                wanted.getOrDefault(service, ServiceTable.EMPTY).claims().keySet()) {
            claimants.computeIfPresent(key, (_, all) -> all.remove(service) != null && all.isEmpty() ? null : all);
        }
        table.claims()
                .forEach((key, claim) ->
                        claimants.computeIfAbsent(key, _ -> new HashMap<>()).put(service, claim));
        for (String address : wanted.getOrDefault(service, ServiceTable.EMPTY).balancers()) {
            sharers.computeIfPresent(address, (_, all) -> all.remove(service) && all.isEmpty() ? null : all);
        }
        table.balancers()
                .forEach(address ->
                        sharers.computeIfAbsent(address, _ -> new HashSet<>()).add(service));
        if (table.equals(ServiceTable.EMPTY)) {
            wanted.remove(service);
        } else {
            wanted.put(service, table);
        }
    }

    /** The content for all Services. */
    public ServiceTable all() {
        return effective(wanted.keySet());
    }

    private ServiceTable effective(Set<String> services) {
        List<ServiceTable> tables = new ArrayList<>();
        for (String service : services) {
            ServiceTable table = wanted.get(service);
            if (table != null) {
                tables.add(own(service, table));
            }
        }
        return ServiceTable.merged(tables);
    }

    private ServiceTable own(String service, ServiceTable table) {
        return table.without(key -> !holder(key).equals(service));
    }

    private String holder(String key) {
        Map<String, PortClaim> claims = claimants.getOrDefault(key, Map.of());
        return Collections.min(claims.entrySet(), Map.Entry.comparingByValue()).getKey();
    }
}
