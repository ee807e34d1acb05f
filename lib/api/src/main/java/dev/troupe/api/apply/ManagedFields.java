package dev.troupe.api.apply;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.ApiException;
import dev.troupe.api.Json;
import dev.troupe.api.JsonEquality;
import dev.troupe.api.Timestamps;
import dev.troupe.api.schema.Schema;
import java.time.Instant;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Updates {@code metadata.managedFields} for creates, updates and patches: a manager owns the fields that it changes,
 * and removed fields have no owner. {@link ServerSideApply} does so for applies.
 *
 * @see <a href="https://kubernetes.io/docs/reference/using-api/server-side-apply/">Server-Side Apply</a>
 */
public final class ManagedFields {
    private static final Logger LOG = LoggerFactory.getLogger(ManagedFields.class);

    private ManagedFields() {}

    /**
     * Updates {@code after.metadata.managedFields} for a write that is not an apply. A write that changes no field
     * changes no entry and no time. An object whose managedFields were emptied is tracked again from its next apply.
     *
     * @param before the previous object, null for a create; not changed
     * @param after the resulting object. Its managedFields come from the client: valid entries are used, {@code []} or
     *     {@code [{}]} reset the field, and those of {@code before} replace them if they are absent, invalid, or
     *     written through a subresource
     * @param schema the schema of the kind
     * @param manager the {@code fieldManager} parameter or, without one, the client's name
     * @param subresource {@code status}, {@code scale}, …; empty for the object itself
     * @param apiVersion the API version of the request's fields
     */
    public static void track(
            @Nullable ObjectNode before,
            ObjectNode after,
            Schema schema,
            String manager,
            String subresource,
            String apiVersion,
            Instant now) {
        track(before, after, schema, OwnerVersions.ALIKE, manager, subresource, apiVersion, now);
    }

    /** Tracks the owners of fields for a kind whose fields have other names in other versions. */
    public static void track(
            @Nullable ObjectNode before,
            ObjectNode after,
            Schema schema,
            OwnerVersions versions,
            String manager,
            String subresource,
            String apiVersion,
            Instant now) {
        Comparison comparison = before == null ? null : Comparison.of(before, after, schema);
        if (before != null && comparison != null && comparison.isEmpty() && sameEntries(before, after)) {
            return;
        }
        ManagedEntries entries = entries(before, after, subresource);
        boolean tracked = comparison == null || !entries.isEmpty();
        if (tracked && (comparison == null || !comparison.isEmpty())) {
            ObjectNode changed = comparison == null ? FieldsOf.created(after, schema) : comparison.changed();
            if (before == null || comparison == null) {
                entries.disown(_ -> changed);
            } else {
                Function<ManagedEntry, Comparison> changes = changes(before, after, comparison, entries, versions);
                entries.disown(owner -> changes.apply(owner).removed());
                entries.disown(owner -> changes.apply(owner).changed());
            }
            if (!changed.isEmpty()) {
                String name = manager.isEmpty() ? "unknown" : manager;
                String time = Timestamps.format(now);
                entries.own(new ManagedEntry(name, ManagedEntry.UPDATE, apiVersion, subresource, time, changed));
            }
            entries.cap();
        }
        entries.writeTo(after);
    }

    /** As in Kubernetes, a write does not fail because a conversion that only its owners need has failed. */
    private static Function<ManagedEntry, Comparison> changes(
            ObjectNode before, ObjectNode after, Comparison own, ManagedEntries entries, OwnerVersions versions) {
        Changes changes = new Changes(before, after, own, versions);
        try {
            entries.list().forEach(changes::seenBy);
            return changes::seenBy;
        } catch (ApiException failure) {
            LOG.warn(
                    "owners in other versions of {} may keep fields that were changed: {}",
                    Json.text(after, "kind"),
                    failure.text());
            return _ -> own;
        }
    }

    /** Whether two versions of an object have the same content and owners, and differ only in times. */
    public static boolean onlyTimesDiffer(ObjectNode before, ObjectNode after) {
        if (before.size() != after.size()) {
            return false;
        }
        for (Map.Entry<String, JsonNode> field : after.properties()) {
            if (!field.getKey().equals("metadata") && !field.getValue().equals(before.path(field.getKey()))) {
                return false;
            }
        }
        return withoutTimes(before.path("metadata")).equals(withoutTimes(after.path("metadata")));
    }

    private static JsonNode withoutTimes(JsonNode metadata) {
        JsonNode copy = metadata.deepCopy();
        for (JsonNode entry : copy.path("managedFields")) {
            if (entry instanceof ObjectNode object) {
                object.remove("time");
            }
        }
        return copy;
    }

    private static boolean sameEntries(ObjectNode before, ObjectNode after) {
        return JsonEquality.same(ManagedEntries.fieldOf(before), ManagedEntries.fieldOf(after));
    }

    /** The initial entries, parts of {@code after} or copies. */
    private static ManagedEntries entries(@Nullable ObjectNode before, ObjectNode after, String subresource) {
        JsonNode sent = ManagedEntries.fieldOf(after);
        JsonNode live = before == null ? null : ManagedEntries.fieldOf(before);
        boolean unchanged = sent != null && JsonEquality.same(sent, live);
        if (sent != null && !unchanged && subresource.isEmpty()) {
            if (isReset(sent)) {
                return ManagedEntries.empty();
            }
            ManagedEntries edited = ManagedEntries.of(sent);
            if (edited != null
                    && !edited.isEmpty()
                    && edited.list().stream().allMatch(entry -> FieldSets.normalize(entry.fields()))) {
                return edited;
            }
        }
        JsonNode source = unchanged ? sent : live;
        if (source == null) {
            return ManagedEntries.empty();
        }
        ManagedEntries entries = ManagedEntries.of(unchanged ? source : source.deepCopy());
        return entries == null ? ManagedEntries.empty() : entries;
    }

    /** Whether a client requests to remove all owners: an empty list, or a list of one empty entry. */
    private static boolean isReset(JsonNode sent) {
        return sent.isArray()
                && (sent.isEmpty() || (sent.size() == 1 && sent.get(0).equals(Json.object())));
    }
}
