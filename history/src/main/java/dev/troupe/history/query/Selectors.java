package dev.troupe.history.query;

import dev.troupe.api.ApiException;
import dev.troupe.api.Json;
import dev.troupe.api.KindDefinition;
import dev.troupe.api.Kinds;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.api.select.FieldSelector;
import dev.troupe.api.select.LabelSelector;
import dev.troupe.httpserver.Query;
import dev.troupe.protocol.journal.JournalEntry;
import dev.troupe.protocol.object.StoredObject;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** The label and field selectors of one request, which may be for objects of several kinds. */
final class Selectors {
    private final LabelSelector labels;
    private final String fields;
    private final Kinds kinds;
    private final Map<String, FieldSelector> byResource = new HashMap<>();

    /** The objects that matched after their last change. */
    private final Set<ResourceKey> matching = new HashSet<>();

    /**
     * @param resources those that the request names; empty for all
     * @throws ApiException 400 if a selector is malformed, or one of the kinds lacks a field
     */
    Selectors(Query query, Collection<String> resources, Kinds kinds) {
        this.labels = LabelSelector.parse(query.text("labelSelector"));
        this.fields = query.text("fieldSelector");
        this.kinds = kinds;
        resources.forEach(this::fieldsOf);
        if (resources.isEmpty()) {
            try {
                fieldsOf(Resources.CONFIG_MAPS);
            } catch (ApiException unknown) {
                throw ApiException.badRequest(unknown.text() + "; other fields need a kind");
            }
        }
    }

    /** A kind that is gone has the fields that all kinds have, as ConfigMaps. */
    private FieldSelector fieldsOf(String resource) {
        return byResource.computeIfAbsent(resource, _ -> {
            KindDefinition kind = kinds.find(resource);
            return FieldSelector.parse(fields, kind == null ? kinds.get(Resources.CONFIG_MAPS) : kind);
        });
    }

    boolean selects(StoredObject object) {
        return labels.matches(object.header().labels())
                && (fields.isEmpty() || fieldsOf(object.key().resource()).matches(Json.readStored(object.body())));
    }

    /** For changes in their order. As in a watch, the change with which an object stops matching is selected too. */
    boolean selects(JournalEntry entry) {
        if (labels.isEmpty() && fields.isEmpty()) {
            return true;
        }
        boolean matched = matching.remove(entry.key());
        boolean matches = selects(entry.object());
        if (matches && entry.exists()) {
            matching.add(entry.key());
        }
        return matched || matches;
    }
}
