package dev.troupe.history.past;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.ApiException;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.apiserver.resourcemetrics.MetricsVerb;
import dev.troupe.apiserver.verb.FrozenListVerb;
import dev.troupe.history.query.HistoryLimits;
import dev.troupe.history.query.HistoryParts;
import dev.troupe.history.query.VisiblePast;
import dev.troupe.httpserver.RequestInfo;
import dev.troupe.protocol.feed.FeedFilter;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.object.UserInfo;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/** Reads the objects of a revision for one request: only what its caller may see, and within its share of the memory. */
final class PastReader implements FrozenListVerb.Source {
    private final HistoryParts parts;
    private final long revision;
    private final VisiblePast visible;
    private final HistoryLimits.Share share;
    private final Consumer<List<String>> warnings;

    /** The key whose rights decide about an object. */
    private UnaryOperator<ResourceKey> authorized = key -> key;

    /** @param warnings receives those for the client */
    PastReader(
            HistoryParts parts,
            long revision,
            UserInfo caller,
            HistoryLimits.Share share,
            Consumer<List<String>> warnings) {
        this.parts = parts;
        this.revision = revision;
        this.visible = parts.visibleTo(caller);
        this.share = share;
        this.warnings = warnings;
    }

    long revision() {
        return revision;
    }

    /**
     * Finds out how far back the caller's rights reach. Blocks.
     *
     * @param asked an authorized request
     * @param resource as in keys
     * @throws ApiException 403 if not to the revision: an empty list would say that there was nothing
     */
    void authorize(RequestInfo asked, String resource) {
        ResourceKey key =
                new ResourceKey(resource, asked.namespace(), asked.name().isEmpty() ? "*" : asked.name());
        String namespace = resource.equals(Resources.NAMESPACES) ? asked.name() : asked.namespace();
        if (asked.group().equals(MetricsVerb.ofPods().group())) {
            // As in the present, the usage of pods and nodes needs no right to read them.
            authorized = measured -> new ResourceKey(resource, measured.namespace(), measured.name());
        }
        if (asked.verb().equals("get")) {
            visible.naming(key);
        } else if (!namespace.isEmpty()) {
            visible.listingIn(namespace);
        }
        if (!visible.shows(key, revision)) {
            String message =
                    resource + " is forbidden at revision " + revision + ": the past needs the verb get or list,"
                            + " and rights in a namespace reach back only to its creation";
            throw new ApiException(
                    403, "Forbidden", message, asked.group(), asked.resource(), asked.name(), List.of(), 0);
        }
    }

    @Override
    public List<StoredObject> read(FeedFilter filter, Predicate<ResourceKey> wanted, long limit) {
        List<StoredObject> objects = new ArrayList<>();
        parts.history()
                .collection(
                        revision, filter, wanted.and(key -> visible.shows(authorized.apply(key), revision)), stored -> {
                            StoredObject object = shown(stored);
                            if (filter.test(object)) {
                                share.take(object.body().length);
                                objects.add(object);
                            }
                            return limit == 0 || objects.size() < limit;
                        });
        List<String> notes =
                new ArrayList<>(parts.history().space().missing(revision, revision, filter.resource()::equals));
        if (objects.stream().anyMatch(this::lacksContent)) {
            // helm skips such releases without a word.
            notes.add("some Secrets are shown without their content: only administrators see that of a"
                    + " Secret that was changed since, and that of a deleted one is erased");
        }
        if (!notes.isEmpty()) {
            warnings.accept(notes);
        }
        return objects;
    }

    private StoredObject shown(StoredObject object) {
        return object.key().resource().equals(Resources.SECRETS)
                ? StoredObject.of(object.key(), (ObjectNode) Json.read(visible.json(object)))
                        .at(object.revision())
                : object;
    }

    private boolean lacksContent(StoredObject object) {
        return object.key().resource().equals(Resources.SECRETS)
                && !object.view().has("data")
                && parts.feed()
                        .find(object.key())
                        .filter(present -> present.revision() == object.revision())
                        .isEmpty();
    }
}
