package dev.troupe.ingresscontrollers.proxy.plan;

import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.ingresscontrollers.proxy.plan.ProxyCopy.SecretUse;
import dev.troupe.protocol.object.StoredObject;
import java.util.Set;

/**
 * An Ingress, a Gateway or a route that Troupe should serve.
 *
 * @param created its creationTimestamp
 * @param needs the other objects that the proxy reads for it
 * @param hosts whose requests it takes; "" for every host
 * @param guarded whether it checks requests, so that no other route to the same pods may take them
 */
record RouteSource(ProxyCopy copy, String created, Set<Need> needs, Set<String> hosts, boolean guarded) {
    /** @param uses empty unless it is a Secret */
    record Need(ResourceKey key, Set<SecretUse> uses) {
        Need(ResourceKey key) {
            this(key, Set.of());
        }
    }

    StoredObject object() {
        return copy.original();
    }

    ResourceKey key() {
        return copy.key();
    }

    boolean isIngress() {
        return key().resource().equals(Resources.INGRESSES);
    }
}
