package dev.troupe.api.apply;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.ApiException;
import dev.troupe.api.FieldError;
import dev.troupe.api.Json;
import dev.troupe.api.JsonEquality;
import dev.troupe.api.Timestamps;
import dev.troupe.api.schema.NormalForm;
import dev.troupe.api.schema.Schema;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Server-side apply: a client sends the fields that it wants to own, with their values. The server merges them into the
 * object, removes fields that the client has omitted since its last apply, and refuses to change fields of other
 * owners.
 *
 * @see <a href="https://kubernetes.io/docs/reference/using-api/server-side-apply/">Server-Side Apply</a>
 */
public final class ServerSideApply {
    /** The manager that owns, from the first apply on, all fields that had no owner. */
    private static final String BEFORE_FIRST_APPLY = "before-first-apply";

    private ServerSideApply() {}

    /**
     * Merges {@code config} into {@code live} and returns the new object with its managedFields. It does not add
     * defaults, and the caller must not {@link ManagedFields#track} the write: defaults have no owner. Fields of
     * {@code config.metadata} that must match the live object (uid, resourceVersion) are merged like others, for the
     * caller to compare. The result is in its {@link NormalForm}: a manager may own a field that it left empty. An
     * apply that changes neither values nor owners returns an object equal to {@code live}.
     *
     * @param live the object in its normal form, null if it does not exist yet; not changed
     * @param config the fields that the manager applies; not changed. With a subresource, all except the
     *     fields of that are ignored
     * @param schema the schema of the kind
     * @param manager the {@code fieldManager} parameter
     * @param force whether to take fields from their other owners instead of refusing
     * @param subresource {@code status}, {@code scale}, …; empty for the object itself
     * @throws ApiException 409 with one cause per field if others own fields that {@code config} would change; 422
     *     without a manager; 400 if {@code config} contains managedFields, another apiVersion than the live object's,
     *     fields that the schema does not know, or two list elements of the same key
     */
    public static ObjectNode apply(
            @Nullable ObjectNode live,
            ObjectNode config,
            Schema schema,
            String manager,
            boolean force,
            String subresource,
            Instant now) {
        return apply(live, config, schema, OwnerVersions.ALIKE, manager, force, subresource, now);
    }

    /** Applies a configuration to an object of a kind whose fields have other names in other versions. */
    public static ObjectNode apply(
            @Nullable ObjectNode live,
            ObjectNode config,
            Schema schema,
            OwnerVersions versions,
            String manager,
            boolean force,
            String subresource,
            Instant now) {
        checkRequest(live, config, manager);
        ObjectNode relevant = SubresourceFields.relevant(config, schema, subresource);
        ConfigCheck.check(relevant, schema);
        ObjectNode before = live == null ? Json.object() : live;
        ManagedEntries entries = entries(live, relevant, schema, subresource, now);
        ManagedEntry last = entries.applied(manager, subresource);
        ObjectNode wanted = SubresourceFields.owned(FieldsOf.applied(relevant, schema), subresource);

        String apiVersion = Json.text(config, "apiVersion");
        ManagedEntry next =
                new ManagedEntry(manager, ManagedEntry.APPLY, apiVersion, subresource, Timestamps.format(now), wanted);
        ObjectNode merged = (ObjectNode) ConfigMerge.merge(before, relevant, schema);
        if (last != null) {
            List<ManagedEntry> owners = entries.list().stream()
                    .map(entry -> entry == last ? next : entry)
                    .toList();
            merged = new AbandonedFields(schema, versions).remove(merged, last, owners);
        }
        NormalForm.apply(merged, schema);
        Comparison comparison = Comparison.of(before, merged, schema);
        Changes changes = new Changes(before, merged, comparison, versions);
        Conflicts conflicts = Conflicts.of(entries.list(), last, owner -> contested(changes.seenBy(owner), wanted));
        if (!conflicts.isEmpty() && !force && !LastAppliedConfig.allows(conflicts, before, schema, manager)) {
            throw conflicts.refusal();
        }
        conflicts.resolve();
        boolean same = comparison.isEmpty() && last != null && JsonEquality.same(last.fields(), wanted);
        entries.disownExcept(last, owner -> changes.seenBy(owner).removed());
        entries.replaceApplied(last != null && same ? next.at(last.time()) : next);
        entries.writeTo(merged);
        LastAppliedConfig.refresh(merged, config, manager);
        return merged;
    }

    /** Changes that may conflict with other owners: new values, and values that the configuration empties. */
    private static ObjectNode contested(Comparison comparison, ObjectNode wanted) {
        ObjectNode emptied = FieldSets.intersection(comparison.removed(), wanted);
        if (emptied.isEmpty()) {
            return comparison.changed();
        }
        FieldSets.add(emptied, comparison.changed().deepCopy());
        return emptied;
    }

    private static void checkRequest(@Nullable ObjectNode live, ObjectNode config, String manager) {
        if (manager.isEmpty()) {
            throw ApiException.invalid(
                    "meta.k8s.io",
                    "PatchOptions",
                    "",
                    List.of(FieldError.required("fieldManager", "is required for apply patch")));
        }
        if (ManagedEntries.fieldOf(config) != null) {
            throw ApiException.badRequest("metadata.managedFields must be nil");
        }
        if (config.has("metadata") && !config.get("metadata").isObject()) {
            throw ApiException.badRequest("metadata must be an object");
        }
        String version = Json.text(config, "apiVersion");
        String expected = live == null || !live.has("apiVersion") ? version : Json.text(live, "apiVersion");
        if (version.isEmpty() || !version.equals(expected)) {
            throw ApiException.badRequest("Incorrect version specified in apply patch. Specified patch version: "
                    + version + ", expected: " + expected);
        }
    }

    /** The live object's entries as copies; if it has none, one that owns all fields. */
    private static ManagedEntries entries(
            @Nullable ObjectNode live, ObjectNode config, Schema schema, String subresource, Instant now) {
        if (live == null) {
            return ManagedEntries.empty();
        }
        JsonNode field = ManagedEntries.fieldOf(live);
        ManagedEntries known = field == null ? null : ManagedEntries.of(field.deepCopy());
        if (known != null && !known.isEmpty()) {
            return known;
        }
        ManagedEntries entries = ManagedEntries.empty();
        ObjectNode all = FieldsOf.created(live, schema);
        if (!all.isEmpty()) {
            entries.own(new ManagedEntry(
                    BEFORE_FIRST_APPLY,
                    ManagedEntry.UPDATE,
                    Json.text(config, "apiVersion"),
                    subresource,
                    Timestamps.format(now),
                    all));
        }
        return entries;
    }
}
