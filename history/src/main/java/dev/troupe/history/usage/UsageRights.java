package dev.troupe.history.usage;

import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.apiserver.resourcemetrics.MetricsVerb;
import dev.troupe.history.query.HistoryParts;
import dev.troupe.protocol.object.UserInfo;
import java.util.OptionalLong;

/** How far back a caller may see usage. Rights in a namespace reach back only to its creation. */
record UsageRights(HistoryParts parts, UserInfo caller, String namespace) {
    static final String PODS = MetricsVerb.ofPods().resource();
    static final String NODES = MetricsVerb.ofNodes().resource();

    /**
     * The first second of Unix time that the caller may see; empty if none.
     *
     * @param name empty for all objects, which needs the verb {@code list}
     */
    OptionalLong since(String resource, String name) {
        if (parts.authorizer().isAdministrator(caller) || allows(resource, "", name)) {
            return OptionalLong.of(0);
        }
        if (namespace.isEmpty() || !allows(resource, namespace, name)) {
            return OptionalLong.empty();
        }
        return parts.feed().find(ResourceKey.clusterScoped(Resources.NAMESPACES, namespace)).stream()
                .mapToLong(found -> found.metadata().creationTimestamp().getEpochSecond())
                .findFirst();
    }

    /** Whether the caller may see an object from this time on. */
    boolean reaches(String resource, String name, long time) {
        return since(resource, name).orElse(Long.MAX_VALUE) <= time;
    }

    private boolean allows(String resource, String where, String name) {
        return parts.authorizer().rolesAllow(caller, "list", resource, where, name)
                || (!name.isEmpty() && parts.authorizer().rolesAllow(caller, "get", resource, where, name));
    }
}
