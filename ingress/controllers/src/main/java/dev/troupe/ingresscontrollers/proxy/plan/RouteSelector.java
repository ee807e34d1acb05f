package dev.troupe.ingresscontrollers.proxy.plan;

import dev.troupe.api.Failures;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.api.WorkLimit;
import dev.troupe.ingresscontrollers.proxy.plan.ProxyCopy.SecretUse;
import dev.troupe.ingresscontrollers.proxy.plan.RouteSource.Need;
import dev.troupe.protocol.network.Gateways;
import dev.troupe.protocol.object.StoredObject;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Chooses the objects for the proxy (ADR 114). The result depends only on the objects, so it is the same after a restart. Only
 * those that have changed since the last choice are parsed.
 */
public final class RouteSelector {
    private static final List<String> SOURCES =
            List.of(Resources.INGRESSES, Gateways.GATEWAYS, Gateways.HTTP_ROUTES, Gateways.GRPC_ROUTES);
    private static final Comparator<RouteSource> OLDEST_FIRST =
            Comparator.comparing(RouteSource::created).thenComparing(RouteSource::key);

    private final RouteBudget budget;
    private final Recent<StoredObject, Optional<RouteSource>> read = new Recent<>();
    private final Recent<Wanted, ProxyCopy> copies = new Recent<>();
    private final Recent<Placeholders.Order, RouteSource> placeholders = new Recent<>();
    private SourceReader reader = SourceReader.of(_ -> List.of());
    private List<RouteSource> sources = List.of();
    private final Map<ResourceKey, String> failures = new HashMap<>();

    private record Wanted(StoredObject object, Set<SecretUse> uses) {}

    /**
     * @param objects for the file of routes
     * @param problems why an Ingress, a Gateway or a route is not served in full
     */
    public record Selection(Map<ResourceKey, StoredObject> objects, Map<ResourceKey, String> problems) {}

    public RouteSelector(RouteBudget budget) {
        this.budget = budget;
    }

    /**
     * Takes the objects of {@link Gateways#ROUTING}, and returns the keys of all that they name.
     *
     * @param all lists the objects of a resource
     */
    public Set<ResourceKey> read(Function<String, List<StoredObject>> all) {
        SourceReader now = SourceReader.of(all);
        if (!now.equals(reader)) {
            boolean sameClasses = now.classes().equals(reader.classes());
            read.retain(object -> sameClasses && object.key().resource().equals(Resources.INGRESSES));
            placeholders.retain(_ -> false);
            reader = now;
        }
        sources = SOURCES.stream()
                .flatMap(resource -> all.apply(resource).stream())
                .flatMap(object -> read.get(object, this::readOrLastGood).stream())
                .sorted(OLDEST_FIRST)
                .toList();
        read.forgetUnused();
        if (!failures.isEmpty()) {
            failures.keySet()
                    .retainAll(SOURCES.stream()
                            .flatMap(resource -> all.apply(resource).stream())
                            .map(StoredObject::key)
                            .collect(Collectors.toSet()));
        }
        return needs().map(Need::key).collect(Collectors.toSet());
    }

    /** The proxy reads what it gets in the same way, so an object that fails here does not reach it. */
    private Optional<RouteSource> readOrLastGood(StoredObject object) {
        failures.remove(object.key());
        try {
            return WorkLimit.call(() -> reader.read(object));
        } catch (RuntimeException e) {
            Optional<RouteSource> last = sources()
                    .filter(served ->
                            served.header().uid().equals(object.header().uid()) && !served.equals(object))
                    .findFirst()
                    .flatMap(this::readOrLastGood);
            failures.put(object.key(), Failures.text(e));
            return last;
        }
    }

    /** Returns why objects could not be read. Their last good versions are served, if there are any. */
    public Map<ResourceKey, String> failures() {
        return Map.copyOf(failures);
    }

    private Stream<Need> needs() {
        return sources.stream().flatMap(source -> source.needs().stream());
    }

    /** The Ingresses, Gateways and routes of Troupe's classes, the oldest first. */
    public Stream<StoredObject> sources() {
        return sources.stream().map(RouteSource::object);
    }

    /** The Secrets that each Ingress names for TLS. */
    public Map<ResourceKey, List<ResourceKey>> certificates() {
        Map<ResourceKey, List<ResourceKey>> all = new LinkedHashMap<>();
        sources.stream()
                .filter(RouteSource::isIngress)
                .forEach(ingress -> all.put(
                        ingress.key(),
                        ingress.needs().stream()
                                .filter(need -> need.uses().contains(SecretUse.CERTIFICATE))
                                .map(Need::key)
                                .toList()));
        return all;
    }

    /** @param named finds an object that {@link #read} has returned, and with a Service its EndpointSlices */
    public Selection select(Function<ResourceKey, List<StoredObject>> named) {
        Map<ResourceKey, Set<SecretUse>> uses = new HashMap<>();
        needs().forEach(need ->
                uses.computeIfAbsent(need.key(), _ -> new HashSet<>()).addAll(need.uses()));
        Function<ResourceKey, Stream<ProxyCopy>> copiesOf =
                key -> named.apply(key).stream().map(object -> copy(object, uses.getOrDefault(object.key(), Set.of())));
        Selection selection = new RouteChoice(budget, copiesOf, this::placeholder).make(sources);
        selection.objects().putAll(reader.classes());
        copies.forgetUnused();
        placeholders.forgetUnused();
        return selection;
    }

    private ProxyCopy copy(StoredObject object, Set<SecretUse> uses) {
        return copies.get(new Wanted(object, uses), _ -> new ProxyCopy(object, uses, 0));
    }

    private RouteSource placeholder(Placeholders.Order order) {
        return placeholders.get(order, new Placeholders(reader)::make);
    }
}
