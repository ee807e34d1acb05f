package dev.troupe.history.query;

import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.authorization.Authorizer;
import dev.troupe.protocol.feed.ChangeFeed;
import dev.troupe.protocol.feed.FeedFilter;
import dev.troupe.protocol.history.ClusterHistory;
import dev.troupe.protocol.history.KeptSecret;
import dev.troupe.protocol.history.RevisionRange;
import dev.troupe.protocol.journal.JournalEntry;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.object.UserInfo;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The part of the history that one request may see. Rights in a namespace reach back only to its creation: an earlier
 * namespace of the same name had other owners.
 */
public final class VisiblePast {
    private final UserInfo caller;
    private final Authorizer authorizer;
    private final ChangeFeed feed;
    private final ClusterHistory history;
    private final boolean administrator;
    private final Map<String, Long> creations = new HashMap<>();
    private List<String> verbs = List.of("list");

    VisiblePast(UserInfo caller, Authorizer authorizer, ChangeFeed feed, ClusterHistory history) {
        this.caller = caller;
        this.authorizer = authorizer;
        this.feed = feed;
        this.history = history;
        this.administrator = authorizer.isAdministrator(caller);
    }

    /**
     * Prepares for a request for many objects, which needs the verb {@code list}. Reads the database, so it comes before
     * the reading of the objects, which holds one of the few connections.
     */
    public void listing(ObjectSelection selection) {
        if (administrator) {
            return;
        }
        int everywhere = authorizer.rules(caller, "").size();
        for (StoredObject namespace :
                feed.list(FeedFilter.of(Resources.NAMESPACES)).objects()) {
            String name = namespace.key().name();
            if ((selection.namespace().isEmpty() || selection.namespace().equals(name))
                    && authorizer.rules(caller, name).size() > everywhere) {
                findCreation(namespace);
            }
        }
    }

    /** As {@link #listing(ObjectSelection)}, for the objects of one namespace. */
    public void listingIn(String namespace) {
        if (!administrator) {
            feed.find(ResourceKey.clusterScoped(Resources.NAMESPACES, namespace))
                    .ifPresent(this::findCreation);
        }
    }

    /** As {@link #listing}, for a request that names an object. For this, {@code get} is enough. */
    public void naming(ResourceKey key) {
        verbs = List.of("get", "list");
        if (!administrator && !namespace(key).isEmpty()) {
            feed.find(ResourceKey.clusterScoped(Resources.NAMESPACES, namespace(key)))
                    .ifPresent(this::findCreation);
        }
    }

    private void findCreation(StoredObject namespace) {
        long[] first = {0};
        RevisionRange rows = new RevisionRange(RevisionRange.FROM_THE_BEGINNING, namespace.revision(), namespace.key());
        history.story(rows, entry -> {
            if (!entry.object().header().uid().equals(namespace.header().uid())) {
                first[0] = 0;
            } else if (first[0] == 0) {
                first[0] = entry.revision();
            }
        });
        creations.put(namespace.key().name(), first[0] == 0 ? namespace.revision() : first[0]);
    }

    /** The namespace that an object is in, or that it is. */
    private static String namespace(ResourceKey key) {
        return key.resource().equals(Resources.NAMESPACES) ? key.name() : key.namespace();
    }

    /** Whether the caller may see an object as it was in the state at a revision. */
    public boolean shows(ResourceKey key, long revision) {
        // A rule for the name of one Namespace is meant for the present one.
        String name = key.resource().equals(Resources.NAMESPACES) ? "" : key.name();
        return administrator
                || allows(key, "", name)
                || (revision >= creations.getOrDefault(namespace(key), Long.MAX_VALUE)
                        && allows(key, key.namespace(), key.name()));
    }

    /** Whether the caller may see a change. After a compaction, an object's last row can precede its namespace's first. */
    public boolean shows(JournalEntry entry) {
        return shows(entry.key(), entry.revision()) || (isPresent(entry.object()) && shows(entry.key(), feed.head()));
    }

    /** The object's JSON text. Only administrators, who can also make a backup, see the content of a replaced Secret.
     * For a deleted one that is kept, this reads the database. */
    public byte[] json(StoredObject object) {
        return administrator
                        || !object.key().resource().equals(Resources.SECRETS)
                        || isPresent(object)
                        || isKeptForCaller(object)
                ? object.json()
                : Json.write(SecretContent.removed(object.tree()));
    }

    private boolean isKeptForCaller(StoredObject secret) {
        return history.kept()
                .secret(secret)
                .filter(kept -> secret.revision() >= kept.lastVersion() && showsLastVersion(kept))
                .isPresent();
    }

    /**
     * Whether the caller, who may see a kept Secret, also gets its last content. Rights in its namespace are not enough: it
     * may have been deleted so that they could be given.
     */
    public boolean showsLastVersion(KeptSecret kept) {
        return administrator
                || (!kept.deletedBy().isEmpty() && kept.deletedBy().equals(caller.user()))
                || authorizer.rolesAllow(caller, "list", Resources.SECRETS, "", "");
    }

    private boolean isPresent(StoredObject object) {
        return feed.find(object.key())
                .filter(present -> present.revision() == object.revision())
                .isPresent();
    }

    private boolean allows(ResourceKey key, String namespace, String name) {
        return verbs.stream().anyMatch(verb -> authorizer.rolesAllow(caller, verb, key.resource(), namespace, name));
    }
}
