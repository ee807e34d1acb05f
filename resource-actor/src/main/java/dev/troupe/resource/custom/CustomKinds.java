package dev.troupe.resource.custom;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Conditions;
import dev.troupe.api.KindDefinition;
import dev.troupe.api.KindDefinition.CustomVersions;
import dev.troupe.api.Kinds;
import dev.troupe.api.Resources;
import dev.troupe.api.view.ObjectMetaView;
import dev.troupe.customresource.CustomDefinition;
import dev.troupe.protocol.feed.Change;
import dev.troupe.protocol.feed.ChangeFeed;
import dev.troupe.protocol.feed.FeedFilter;
import dev.troupe.protocol.object.StoredObject;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Adds the custom kinds of a cluster to a node's view of all kinds, as soon as their names are accepted. */
public final class CustomKinds {
    private final Kinds kinds;
    private final Map<String, KindDefinition> custom = new TreeMap<>();

    private CustomKinds(Kinds kinds) {
        this.kinds = kinds;
    }

    /** All kinds of a cluster. Reads the existing definitions, and follows their changes. */
    public static Kinds with(ChangeFeed feed) {
        Kinds kinds = Kinds.ofCluster();
        CustomKinds view = new CustomKinds(kinds);
        FeedFilter filter = FeedFilter.of(Resources.CUSTOM_RESOURCE_DEFINITIONS);
        ChangeFeed.Listing existing = feed.list(filter);
        existing.objects().forEach(view::put);
        view.publish();
        feed.subscribe(filter, existing.revision(), view::changed);
        return kinds;
    }

    /** The kinds of a cluster that has these definitions. */
    public static Kinds of(List<StoredObject> definitions) {
        CustomKinds view = new CustomKinds(Kinds.ofCluster());
        definitions.forEach(view::put);
        view.publish();
        return view.kinds;
    }

    private void changed(Change change) {
        if (change.type() == Change.Type.DELETED) {
            custom.remove(change.object().key().name());
        } else if (!put(change.object())) {
            return;
        }
        publish();
    }

    private void publish() {
        kinds.setCustom(custom.values());
    }

    /** Returns whether the kind has changed. */
    private boolean put(StoredObject object) {
        String resource = object.key().name();
        ObjectNode definition = object.tree();
        if (!Conditions.isTrue(definition, "Established")) {
            return custom.remove(resource) != null;
        }
        KindDefinition known = custom.get(resource);
        if (known != null && known.custom() != null && isSame(known.custom().definition(), definition)) {
            return false;
        }
        CustomVersions former = known == null ? null : known.custom();
        // Objects that were stored before need no conversion because of other changes.
        long revision = former != null && hasSameObjects(former.definition(), definition)
                ? former.revision()
                : object.revision();
        custom.put(resource, CustomDefinition.of(definition, revision));
        return true;
    }

    private static boolean hasSameObjects(JsonNode before, JsonNode after) {
        return stored(before).equals(stored(after));
    }

    /** What decides how a stored object looks: the schemas, and which version is the stored one. */
    private static List<List<JsonNode>> stored(JsonNode definition) {
        return definition
                .path("spec")
                .path("versions")
                .valueStream()
                .map(version -> List.of(version.path("name"), version.path("storage"), version.path("schema")))
                .toList();
    }

    private static boolean isSame(JsonNode before, JsonNode after) {
        return before.path("spec").equals(after.path("spec"))
                && before.path("status")
                        .path("acceptedNames")
                        .equals(after.path("status").path("acceptedNames"))
                && ObjectMetaView.of(before).isTerminating()
                        == ObjectMetaView.of(after).isTerminating();
    }
}
