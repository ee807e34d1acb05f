package dev.troupe.admission.dynamic;

import dev.troupe.api.KindDefinition;
import dev.troupe.api.Kinds;
import dev.troupe.conversion.Conversions;
import dev.troupe.protocol.feed.Change;
import dev.troupe.protocol.feed.ChangeFeed;
import dev.troupe.protocol.feed.FeedFilter;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.object.WriteRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The webhooks and policies of the cluster, as the change feed shows them. Every write consults it, so the answer for
 * each kind of request is kept until a configuration changes.
 */
public final class HookTable {
    private static final Logger LOG = LoggerFactory.getLogger(HookTable.class);

    /** Requests that the same hooks may concern. */
    private record Target(String resource, String subresource, AdmissionOperation operation) {}

    /**
     * The hooks that may concern a request.
     *
     * @param kind the kind of the resource, null if it is unknown; the selection is valid as long as it does not change
     * @param types the versions of its resource
     */
    public record Selection(
            @Nullable KindDefinition kind,
            List<ResourceType> types,
            List<Hook.Mutating> mutating,
            List<Hook.Validating> validating) {}

    private record Table(List<Hook> hooks, Map<Target, Selection> selections) {
        Table(List<Hook> hooks) {
            this(List.copyOf(hooks), new ConcurrentHashMap<>());
        }
    }

    private final Kinds kinds;
    private final Conversions conversions;
    private final List<HookSource> sources;
    private volatile Table table = new Table(List.of());

    /**
     * @param conversions how hooks see objects in the version that they ask for
     * @param sources the sources of hooks, in the order in which their hooks are asked
     */
    public HookTable(ChangeFeed feed, Kinds kinds, Conversions conversions, List<HookSource> sources) {
        this.kinds = kinds;
        this.conversions = conversions;
        this.sources = List.copyOf(sources);
        for (HookSource source : sources) {
            for (String resource : source.resources()) {
                feed.follow(
                        FeedFilter.of(resource),
                        change -> update(source, change.object(), change.type() == Change.Type.DELETED));
            }
        }
    }

    private synchronized void update(HookSource source, StoredObject object, boolean isDeleted) {
        try {
            if (isDeleted) {
                source.remove(object);
            } else {
                source.put(object);
            }
        } catch (RuntimeException invalid) {
            // Validation allows no such object; an earlier release may have stored it.
            LOG.warn("ignores {}, which is not valid: {}", object.key(), invalid.toString());
            source.remove(object);
        }
        List<Hook> hooks = new ArrayList<>();
        sources.forEach(each -> hooks.addAll(each.hooks()));
        table = new Table(hooks);
    }

    /** The conversions between the versions of all kinds. */
    public Conversions conversions() {
        return conversions;
    }

    /**
     * Whether some of the selected hooks may concern a write.
     *
     * @param part one list of a selection
     */
    boolean concern(WriteRequest request, Subjects subjects, Function<Selection, List<? extends Hook>> part) {
        return !table.hooks().isEmpty()
                && (isAny(request, subjects.operation(request), part)
                        || (Subjects.mayCreate(request) && isAny(request, AdmissionOperation.UPDATE, part)));
    }

    private boolean isAny(
            WriteRequest request, AdmissionOperation operation, Function<Selection, List<? extends Hook>> part) {
        return !part.apply(select(request.key().resource(), request.subresource(), operation))
                .isEmpty();
    }

    /** Costs one map lookup if a request of this kind was seen before. */
    Selection select(String resource, String subresource, AdmissionOperation operation) {
        Table current = table;
        Target target = new Target(resource, subresource, operation);
        KindDefinition kind = kinds.find(resource);
        Selection known = current.selections().get(target);
        if (known == null || known.kind() != kind) {
            known = select(current.hooks(), target, kind);
            current.selections().put(target, known);
        }
        return known;
    }

    private Selection select(List<Hook> hooks, Target target, @Nullable KindDefinition kind) {
        // As in Kubernetes, an administrator can always repair the configuration of admission.
        if (kind == null || kind.group().equals("admissionregistration.k8s.io")) {
            return new Selection(kind, List.of(), List.of(), List.of());
        }
        List<ResourceType> types = ResourceType.of(kind, target.subresource(), conversions);
        List<Hook> selected = hooks.stream()
                .filter(hook ->
                        !types.isEmpty() && hook.scope().mayMatch(target.operation(), types, target.subresource()))
                .toList();
        return new Selection(
                kind,
                types,
                selected.stream()
                        .filter(Hook.Mutating.class::isInstance)
                        .map(Hook.Mutating.class::cast)
                        .toList(),
                selected.stream()
                        .filter(Hook.Validating.class::isInstance)
                        .map(Hook.Validating.class::cast)
                        .toList());
    }
}
