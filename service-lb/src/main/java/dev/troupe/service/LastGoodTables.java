package dev.troupe.service;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.IpFamily;
import dev.troupe.api.OldAnnotations;
import dev.troupe.api.view.ObjectMetaView;
import dev.troupe.service.plan.ServiceSpecs;
import dev.troupe.service.plan.ServiceTable;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Remembers the tables of each Service that the kernel has accepted, so that a Service keeps them while its new ones fail.
 * It keeps them only while it has the same addresses, node ports and allowed clients: another Service may get what it
 * gives up. Names are {@code namespace/name}. Thread-safe.
 */
final class LastGoodTables {
    private final Map<String, Version> good = new HashMap<>();
    /** The versions of the transaction that is under way. */
    private final Map<String, Version> proposed = new HashMap<>();

    private final Map<String, Rejection> rejections = new HashMap<>();

    /** @param conditions what must still be true of the Service for these tables to stay */
    private record Version(Map<IpFamily, ServiceTable> tables, Set<Object> conditions) {
        static final Version NONE = new Version(Map.of(), Set.of());
    }

    private record Rejection(Map<IpFamily, ServiceTable> tables, String problem) {}

    /**
     * Notes the tables for the next transaction.
     *
     * @param service null if it was deleted
     * @throws IllegalArgumentException if nft has rejected the same tables
     */
    synchronized void propose(String name, @Nullable JsonNode service, Map<IpFamily, ServiceTable> tables) {
        if (rejections.get(name) instanceof Rejection last && last.tables().equals(tables)) {
            throw new IllegalArgumentException(last.problem());
        }
        rejections.remove(name);
        proposed.put(name, service == null ? Version.NONE : new Version(tables, conditions(service)));
    }

    /** Returns the tables that the next transaction takes in place of those that have failed; none if no earlier ones may stay. */
    synchronized Map<IpFamily, ServiceTable> fallBack(String name, @Nullable JsonNode service) {
        Version last = good.getOrDefault(name, Version.NONE);
        boolean stays = service != null && conditions(service).containsAll(last.conditions());
        Version next = stays ? last : Version.NONE;
        proposed.put(name, next);
        return next.tables();
    }

    /** The transaction has succeeded. */
    synchronized void applied() {
        proposed.forEach(
                (name, version) -> good.compute(name, (_, _) -> version.tables().isEmpty() ? null : version));
        proposed.clear();
    }

    /** The transaction has failed because of this Service. */
    synchronized void rejected(String name, String problem) {
        Version version = proposed.getOrDefault(name, good.getOrDefault(name, Version.NONE));
        good.remove(name, version);
        rejections.put(name, new Rejection(version.tables(), problem));
    }

    /** Lets the rejected Services try again, and returns them. */
    synchronized Set<String> forgetRejections() {
        Set<String> names = Set.copyOf(rejections.keySet());
        rejections.clear();
        return names;
    }

    private static Set<Object> conditions(JsonNode service) {
        JsonNode spec = service.path("spec");
        Set<Object> conditions = new HashSet<>(ServiceSpecs.nodePorts(service));
        conditions.add(List.of(
                ObjectMetaView.of(service).uid(),
                spec.path("clusterIPs"),
                spec.path("externalIPs"),
                service.at("/status/loadBalancer"),
                spec.path("loadBalancerSourceRanges"),
                OldAnnotations.sourceRanges(service)));
        return conditions;
    }
}
