package dev.troupe.resource;

import dev.troupe.api.ApiException;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.protocol.history.Origin;
import dev.troupe.protocol.journal.JournalEntry;
import dev.troupe.protocol.object.ObjectHeader;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.object.UnreadableObjects;
import dev.troupe.protocol.object.UserInfo;
import java.util.Collection;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Refuses the writes that a controller would make because it misses an object that exists, but cannot be read (ADR 162).
 * Controllers do not say what they have missed, so the guard judges by the names in the written object.
 */
final class AbsenceGuard {
    /** A generated name has at most this much of its prefix, before its random characters. */
    private static final int LONGEST_PREFIX = 58;

    private static final int RANDOM_CHARACTERS = 5;

    private final Function<String, @Nullable String> kinds;

    /** @param kinds the kind of a resource; null if it is not known */
    AbsenceGuard(Function<String, @Nullable String> kinds) {
        this.kinds = kinds;
    }

    /**
     * Returns why an entry must wait, or null.
     *
     * @param before the object that the entry changes; null for a creation
     */
    @Nullable
    ApiException refusal(Collection<ResourceKey> unreadable, @Nullable StoredObject before, JournalEntry entry) {
        for (ResourceKey missed : unreadable) {
            if (!missed.equals(entry.key()) && mustWait(missed, before, entry)) {
                return ApiException.forbidden(entry.key(), UnreadableObjects.problem(missed));
            }
        }
        return null;
    }

    private boolean mustWait(ResourceKey missed, @Nullable StoredObject before, JournalEntry entry) {
        if (before != null && UnreadableObjects.isPlaceholder(before)) {
            return false;
        }
        if (!entry.exists() && contains(entry.key(), missed)) {
            return true;
        }
        if (!isProgram(entry.event().by())) {
            return false;
        }
        if (before == null) {
            return replaces(entry.object(), missed);
        }
        return isBoundTo(before, missed) || (abandons(before, entry) && dependsOn(before, missed));
    }

    private static boolean isProgram(UserInfo author) {
        return author.isServiceAccount() || !Origin.of(author).isPerson();
    }

    private static boolean contains(ResourceKey container, ResourceKey missed) {
        return switch (container.resource()) {
            case Resources.NAMESPACES -> container.name().equals(missed.namespace());
            case Resources.CUSTOM_RESOURCE_DEFINITIONS -> container.name().equals(missed.resource());
            default -> false;
        };
    }

    /** Whether the missed object has a name such as the maker of the new one gives. */
    private static boolean replaces(StoredObject created, ResourceKey missed) {
        if (!created.key().resource().equals(missed.resource())
                || !created.key().namespace().equals(missed.namespace())) {
            return false;
        }
        String name = missed.name();
        String prefix = created.metadata().generateName();
        prefix = prefix.substring(0, Math.min(prefix.length(), LONGEST_PREFIX));
        if (!prefix.isEmpty() && name.startsWith(prefix) && name.length() == prefix.length() + RANDOM_CHARACTERS) {
            return true;
        }
        String stem = name.substring(0, Math.max(0, name.lastIndexOf('-')));
        return created.header().owners().stream().anyMatch(owner -> owner.name().equals(stem));
    }

    /** A PersistentVolume loses its data by a change of its status, if its claim is missed. So does a snapshot's content. */
    private static boolean isBoundTo(StoredObject object, ResourceKey missed) {
        if (!object.key().namespace().isEmpty() || missed.namespace().isEmpty()) {
            return false;
        }
        return object.view()
                .path("spec")
                .valueStream()
                .anyMatch(reference -> Json.text(reference, "name").equals(missed.name())
                        && Json.text(reference, "namespace").equals(missed.namespace()));
    }

    /** Whether the entry begins the deletion of the object, or takes it from an owner. */
    private static boolean abandons(StoredObject before, JournalEntry entry) {
        ObjectHeader after = entry.object().header();
        boolean deletes = !before.header().terminating() && (!entry.exists() || after.terminating());
        return deletes || !after.owners().containsAll(before.header().owners());
    }

    /** Pods name many objects without which they are not deleted, and their rollouts must go on. */
    private boolean dependsOn(StoredObject object, ResourceKey missed) {
        String namespace = object.key().namespace();
        if (!missed.namespace().isEmpty() && !missed.namespace().equals(namespace)) {
            return false;
        }
        if (!object.key().resource().equals(Resources.PODS)) {
            return object.mentions('"' + missed.name() + '"');
        }
        if (missed.resource().equals(Resources.NODES)
                && missed.name().equals(object.header().nodeName())) {
            return true;
        }
        String kind = kinds.apply(missed.resource());
        return object.header().owners().stream()
                .anyMatch(owner ->
                        owner.name().equals(missed.name()) && owner.kind().equals(kind));
    }
}
