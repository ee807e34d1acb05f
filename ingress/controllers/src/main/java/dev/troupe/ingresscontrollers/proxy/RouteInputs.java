package dev.troupe.ingresscontrollers.proxy;

import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.ingresscontrollers.proxy.plan.RouteBudget;
import dev.troupe.ingresscontrollers.proxy.plan.RouteSelector;
import dev.troupe.protocol.feed.ChangeFeed;
import dev.troupe.protocol.feed.FeedFilter;
import dev.troupe.protocol.network.Gateways;
import dev.troupe.protocol.network.IngressCertificates;
import dev.troupe.protocol.network.ServiceEndpoints;
import dev.troupe.protocol.object.StoredObject;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Collects all that the proxy needs from the feed, and no other Secret. */
final class RouteInputs {
    /** ConfigMaps that only Troupe writes, so they are charged to no budget. */
    private static final List<ResourceKey> TROUPES_OWN = List.of(IngressCertificates.CHALLENGES, Gateways.PORTS);

    private final ChangeFeed feed;
    private final RouteSelector selector;

    /** Read on the feed's thread too. */
    private final Set<ResourceKey> named = ConcurrentHashMap.newKeySet();

    private Map<ResourceKey, String> overBudget = Map.of();

    RouteInputs(ChangeFeed feed, RouteBudget budget) {
        this.feed = feed;
        this.selector = new RouteSelector(budget);
    }

    /** The changes that matter, apart from those of {@link Gateways#ROUTING}. */
    Stream<FeedFilter> filters() {
        return Stream.concat(
                Stream.of(Resources.SERVICES, Resources.SECRETS, Resources.NAMESPACES, Resources.CONFIG_MAPS)
                        .map(resource -> FeedFilter.of(resource).matching(object -> named.contains(object.key()))),
                Stream.of(slices()));
    }

    private FeedFilter slices() {
        return FeedFilter.of(Resources.ENDPOINT_SLICES)
                .matching(slice -> named.contains(ServiceEndpoints.serviceOf(slice)));
    }

    /** The objects; none if nothing is to be served. Empty if routes have changed while they were listed, so that a guard could be missing. */
    Optional<Map<ResourceKey, StoredObject>> collect() {
        Map<String, List<StoredObject>> roots = roots();
        if (!roots.equals(roots())) {
            return Optional.empty();
        }
        Set<ResourceKey> wanted = new HashSet<>(selector.read(resource -> roots.getOrDefault(resource, List.of())));
        wanted.addAll(TROUPES_OWN);
        // First, so that no change after the read is missed.
        named.addAll(wanted);
        named.retainAll(wanted);
        boolean idle = selector.sources().findAny().isEmpty();
        Map<ResourceKey, List<StoredObject>> found = idle ? Map.of() : findWithSlices(wanted);
        RouteSelector.Selection selection = selector.select(key -> found.getOrDefault(key, List.of()));
        overBudget = selection.problems();
        if (idle) {
            return Optional.of(Map.of());
        }
        Map<ResourceKey, StoredObject> objects = new HashMap<>(selection.objects());
        TROUPES_OWN.forEach(key -> feed.find(key).ifPresent(map -> objects.put(key, map)));
        return Optional.of(objects);
    }

    private Map<ResourceKey, List<StoredObject>> findWithSlices(Set<ResourceKey> keys) {
        Map<ResourceKey, List<StoredObject>> found = new HashMap<>();
        keys.forEach(key -> feed.find(key).ifPresent(object -> found.put(key, new ArrayList<>(List.of(object)))));
        for (StoredObject slice : feed.list(slices()).objects()) {
            if (found.get(ServiceEndpoints.serviceOf(slice)) instanceof List<StoredObject> ofService) {
                ofService.add(slice);
            }
        }
        return found;
    }

    /** The Ingresses of Troupe's classes. */
    Stream<StoredObject> served() {
        return selector.sources().filter(source -> source.key().resource().equals(Resources.INGRESSES));
    }

    /** Visits each Ingress with each Secret that it names for TLS. */
    void forEachCertificate(BiConsumer<ResourceKey, ResourceKey> visitor) {
        selector.certificates()
                .forEach((ingress, secrets) -> secrets.forEach(secret -> visitor.accept(ingress, secret)));
    }

    /** What the budgets mean for each object that they affect. */
    Map<ResourceKey, String> overBudget() {
        return overBudget;
    }

    /** See {@link RouteSelector#failures}. */
    Map<ResourceKey, String> failures() {
        return selector.failures();
    }

    private Map<String, List<StoredObject>> roots() {
        return Gateways.ROUTING.stream()
                .collect(Collectors.toMap(
                        resource -> resource,
                        resource -> feed.list(FeedFilter.of(resource)).objects()));
    }
}
