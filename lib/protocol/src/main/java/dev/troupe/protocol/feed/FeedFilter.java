package dev.troupe.protocol.feed;

import dev.troupe.protocol.object.StoredObject;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Selects objects for a subscriber or a list. The feed routes by resource, namespace, name, node and controller; the predicate
 * checks the rest.
 *
 * @param resource the group resource
 * @param namespace the namespace, or null for all
 * @param name the name, or null for all
 * @param nodeName the {@code spec.nodeName} that objects must have, or null for all
 * @param controller the uid of an owner, to select the objects that it or nobody controls; null for all
 * @param matches label and field selectors, cheap and free of side effects
 */
public record FeedFilter(
        String resource,
        @Nullable String namespace,
        @Nullable String name,
        @Nullable String nodeName,
        @Nullable String controller,
        Predicate<StoredObject> matches) {

    /** Returns a filter that selects all objects of a resource. */
    public static FeedFilter of(String resource) {
        return new FeedFilter(resource, null, null, null, null, object -> true);
    }

    public FeedFilter inNamespace(String namespace) {
        return new FeedFilter(resource, namespace, name, nodeName, controller, matches);
    }

    public FeedFilter named(String name) {
        return new FeedFilter(resource, namespace, name, nodeName, controller, matches);
    }

    public FeedFilter onNode(String nodeName) {
        return new FeedFilter(resource, namespace, name, nodeName, controller, matches);
    }

    public FeedFilter ofControllerOrNone(String controller) {
        return new FeedFilter(resource, namespace, name, nodeName, controller, matches);
    }

    public FeedFilter matching(Predicate<StoredObject> matches) {
        return new FeedFilter(resource, namespace, name, nodeName, controller, matches);
    }

    /** Returns whether the object matches. */
    public boolean test(StoredObject object) {
        return object.key().resource().equals(resource)
                && (namespace == null || object.key().namespace().equals(namespace))
                && (name == null || object.key().name().equals(name))
                && (nodeName == null || object.header().nodeName().equals(nodeName))
                && (controller == null || isOursOrOrphan(object.header().controllerUid()))
                && matches.test(object);
    }

    private boolean isOursOrOrphan(String uid) {
        return uid.isEmpty() || uid.equals(controller);
    }
}
