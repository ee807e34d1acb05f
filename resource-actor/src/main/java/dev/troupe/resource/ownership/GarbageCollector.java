package dev.troupe.resource.ownership;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.api.KindDefinition;
import dev.troupe.api.Kinds;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.api.view.OwnerReferenceView;
import dev.troupe.controller.ObjectWriter;
import dev.troupe.controller.ReconcileLoop;
import dev.troupe.controller.ReconcileResult;
import dev.troupe.controller.Reconciler;
import dev.troupe.protocol.controller.Controller;
import dev.troupe.protocol.feed.Change;
import dev.troupe.protocol.feed.ChangeFeed;
import dev.troupe.protocol.feed.FeedFilter;
import dev.troupe.protocol.journal.Cause;
import dev.troupe.protocol.journal.Reason;
import dev.troupe.protocol.object.ObjectHeader;
import dev.troupe.protocol.object.StoredObject;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.jspecify.annotations.Nullable;

/**
 * Deletes objects whose owners no longer exist, and performs foreground and orphan deletion. One instance runs in the
 * cluster.
 *
 * @see <a href="https://kubernetes.io/docs/concepts/architecture/garbage-collection/">Garbage collection</a>
 */
public final class GarbageCollector implements Reconciler<ResourceKey> {
    private static final String FOREGROUND = "foregroundDeletion";
    private static final String ORPHAN = "orphan";

    /** Each change of a dependent makes its terminating owner scan all of them, so an owner of many pauses. */
    private static final int MANY_DEPENDENTS = 500;

    /** The last changes of a kind may arrive after the deletion of its definition. */
    private static final Duration FOLLOW_DELETED_KIND = Duration.ofMinutes(5);

    private static final Duration PAUSE = Duration.ofMillis(200);

    private final ChangeFeed feed;
    private final ObjectWriter writer;
    private final Kinds kinds;
    private final InstantSource clock;
    private final Set<String> followed = new LinkedHashSet<>();
    private final SequencedMap<String, Instant> deletedKinds = new LinkedHashMap<>();
    private boolean followsOthers;
    private Map<String, KindDefinition> kindsByOwnerType = Map.of();
    private Collection<KindDefinition> known = List.of();
    private final Dependents dependents = new Dependents();
    private final Set<ResourceKey> pausing = new HashSet<>();
    /** The deletion of an owner, for each dependent that it has left. */
    private final Map<ResourceKey, Cause> orphaned = new HashMap<>();

    /** Starts the collector; it first checks all existing objects. */
    public static Behavior<ReconcileLoop.Message> create(Controller.Context parts, Kinds kinds) {
        return Behaviors.setup(actor -> ReconcileLoop.create(parts, new GarbageCollector(parts, kinds)));
    }

    private GarbageCollector(Controller.Context parts, Kinds kinds) {
        this.feed = parts.feed();
        this.writer = new ObjectWriter(parts, "generic-garbage-collector");
        this.clock = parts.clock();
        this.kinds = kinds;
        kinds.all().forEach(kind -> followed.add(kind.resource()));
        followed.remove(Resources.EVENTS);
    }

    /** The kind of an owner, null if there is none. */
    private @Nullable KindDefinition ownerKind(String group, String kind) {
        Collection<KindDefinition> present = kinds.all();
        if (present != known) {
            known = present;
            kindsByOwnerType = new HashMap<>();
            present.forEach(
                    definition -> kindsByOwnerType.put(definition.group() + '/' + definition.kind(), definition));
        }
        return kindsByOwnerType.get(group + '/' + kind);
    }

    @Override
    public List<FeedFilter> watched() {
        return followed.stream().map(FeedFilter::of).toList();
    }

    @Override
    public boolean watchesOthers() {
        return followsOthers;
    }

    private void followKinds(Change change) {
        ResourceKey key = change.object().key();
        followsOthers = false;
        if (key.resource().equals(Resources.CUSTOM_RESOURCE_DEFINITIONS)) {
            followsOthers = followed.add(key.name());
            deletedKinds.remove(key.name());
            if (change.type() == Change.Type.DELETED) {
                deletedKinds.put(key.name(), clock.instant());
            }
        }
        Map.Entry<String, Instant> first = deletedKinds.firstEntry();
        if (first != null && !first.getValue().plus(FOLLOW_DELETED_KIND).isAfter(clock.instant())) {
            deletedKinds.pollFirstEntry();
            followsOthers |= kinds.find(first.getKey()) == null && followed.remove(first.getKey());
        }
    }

    @Override
    public void changed(Change change, Consumer<ResourceKey> queue) {
        followKinds(change);
        StoredObject object = change.object();
        StoredObject previous = change.previous();
        if (change.type() == Change.Type.DELETED) {
            for (StoredObject left : dependents.of(object.header().uid())) {
                orphaned.put(left.key(), Reason.OWNER.at(object));
                queue.accept(left.key());
            }
            orphaned.remove(object.key());
            dependents.remove(object.key());
            queueTerminatingOwners(object, queue);
            return;
        }
        boolean ownersChanged = previous == null
                || !previous.header().owners().equals(object.header().owners());
        dependents.put(object);
        if (ownersChanged && !object.header().owners().isEmpty()) {
            queue.accept(object.key());
        }
        if (object.header().terminating()) {
            queue.accept(object.key());
            queueTerminatingOwners(object, queue);
        }
        if (ownersChanged && previous != null) {
            queueTerminatingOwners(previous, queue);
        }
    }

    /** Terminating owners may have waited for this object. */
    private void queueTerminatingOwners(StoredObject object, Consumer<ResourceKey> queue) {
        for (ObjectHeader.Owner owner : object.header().owners()) {
            StoredObject found = ownerOf(object, owner);
            if (found != null && found != object && found.header().terminating()) {
                queue.accept(found.key());
            }
        }
    }

    @Override
    public CompletionStage<ReconcileResult> reconcile(ResourceKey key) {
        StoredObject object = feed.find(key).orElse(null);
        if (object == null) {
            return ReconcileResult.nothing();
        }
        if (object.header().terminating()) {
            return finishDeletion(object);
        }
        return object.header().owners().isEmpty() ? ReconcileResult.nothing() : checkOwners(object);
    }

    @Override
    public Duration pause(ResourceKey key) {
        return pausing.remove(key) ? PAUSE : Duration.ZERO;
    }

    /**
     * Deletes an object without remaining owners. If some remain, removes the references to the others, so that those
     * with foreground deletion do not wait for an object that another owner keeps.
     */
    private CompletionStage<ReconcileResult> checkOwners(StoredObject object) {
        if (object.header().terminating()) {
            return ReconcileResult.nothing();
        }
        List<ObjectHeader.Owner> staying = new ArrayList<>();
        boolean awaited = false;
        Cause cause = orphaned.getOrDefault(object.key(), Reason.OWNER.at(0));
        for (ObjectHeader.Owner owner : object.header().owners()) {
            StoredObject found = ownerOf(object, owner);
            if (found == null) {
                continue;
            }
            if (found != object && awaitsDependents(found)) {
                awaited = true;
                cause = Reason.OWNER.at(found);
            } else {
                staying.add(owner);
            }
        }
        if (staying.isEmpty()) {
            List<StoredObject> own = dependents.of(object.header().uid());
            if (awaited && blocksOwners(object) && own.stream().anyMatch(GarbageCollector::awaitsDependents)) {
                // Owners and dependents may form a cycle, in which each would wait for the next one forever.
                return unblockOwners(object);
            }
            String propagation = awaited && !own.isEmpty() ? "Foreground" : "Background";
            return ReconcileResult.of(
                    writer.because(cause).delete(object.key(), object.header().uid(), propagation));
        }
        return staying.size() < object.header().owners().size()
                ? patchOwners(object, staying)
                : ReconcileResult.nothing();
    }

    private static boolean awaitsDependents(StoredObject object) {
        return object.header().terminating() && hasFinalizer(object, FOREGROUND);
    }

    private static boolean blocksOwners(StoredObject object) {
        return object.header().owners().stream().anyMatch(ObjectHeader.Owner::blocksDeletion);
    }

    /** This changes the owner references, so the collector checks the object again. */
    private CompletionStage<ReconcileResult> unblockOwners(StoredObject object) {
        ArrayNode owners = Json.array();
        for (OwnerReferenceView owner : object.metadata().ownerReferences()) {
            owners.add(owner.copy().put("blockOwnerDeletion", false));
        }
        return patchMetadata(object, "ownerReferences", owners);
    }

    private @Nullable StoredObject ownerOf(StoredObject object, ObjectHeader.Owner owner) {
        int slash = owner.apiVersion().indexOf('/');
        String group = slash < 0 ? "" : owner.apiVersion().substring(0, slash);
        KindDefinition kind = ownerKind(group, owner.kind());
        if (kind == null) {
            // An owner of an unknown kind may exist, so it keeps its dependents.
            return object;
        }
        ResourceKey key = kind.key(object.key().namespace(), owner.name());
        return feed.find(key)
                .filter(found -> found.header().uid().equals(owner.uid()))
                .orElse(null);
    }

    /** Applies the propagation policy in a terminating owner's finalizers. */
    private CompletionStage<ReconcileResult> finishDeletion(StoredObject owner) {
        boolean orphans = hasFinalizer(owner, ORPHAN);
        if (!orphans && !hasFinalizer(owner, FOREGROUND)) {
            return ReconcileResult.nothing();
        }
        String uid = owner.header().uid();
        List<StoredObject> own = dependents.of(uid);
        if (own.size() > MANY_DEPENDENTS) {
            pausing.add(owner.key());
        }
        if (orphans) {
            return own.isEmpty()
                    ? removeFinalizer(owner, ORPHAN)
                    : ReconcileResult.all(own.stream()
                            .map(dependent -> patchOwners(dependent, ownersBut(dependent, uid)))
                            .toList());
        }
        List<CompletionStage<ReconcileResult>> writes = new ArrayList<>();
        boolean blocked = false;
        for (StoredObject dependent : own) {
            blocked |=
                    dependent.header().owners().stream().anyMatch(o -> o.uid().equals(uid) && o.blocksDeletion());
            writes.add(checkOwners(dependent));
        }
        if (!blocked) {
            writes.add(removeFinalizer(owner, FOREGROUND));
        }
        return ReconcileResult.all(writes);
    }

    private static List<ObjectHeader.Owner> ownersBut(StoredObject object, String uid) {
        return object.header().owners().stream()
                .filter(owner -> !owner.uid().equals(uid))
                .toList();
    }

    private static boolean hasFinalizer(StoredObject object, String finalizer) {
        return object.mentions(finalizer) && object.metadata().finalizers().contains(finalizer);
    }

    private CompletionStage<ReconcileResult> patchOwners(StoredObject object, List<ObjectHeader.Owner> keep) {
        ArrayNode owners = Json.array();
        for (OwnerReferenceView owner : object.metadata().ownerReferences()) {
            if (keep.stream().anyMatch(o -> o.uid().equals(owner.uid()))) {
                owners.add(owner.copy());
            }
        }
        return patchMetadata(object, "ownerReferences", owners);
    }

    private CompletionStage<ReconcileResult> removeFinalizer(StoredObject object, String finalizer) {
        ArrayNode finalizers = Json.array();
        for (String entry : object.metadata().finalizers()) {
            if (!entry.equals(finalizer)) {
                finalizers.add(entry);
            }
        }
        return patchMetadata(object, "finalizers", finalizers);
    }

    private CompletionStage<ReconcileResult> patchMetadata(StoredObject object, String field, ArrayNode value) {
        ObjectNode patch = Json.object();
        ObjectNode metadata = patch.putObject("metadata");
        metadata.put("uid", object.header().uid());
        metadata.put("resourceVersion", Long.toString(object.revision()));
        if (value.isEmpty()) {
            metadata.putNull(field);
        } else {
            metadata.set(field, value);
        }
        return ReconcileResult.of(writer.merge(object.key(), patch));
    }
}
