package dev.troupe.service.gateway.plan;

import dev.troupe.api.ResourceKey;
import dev.troupe.protocol.object.StoredObject;
import java.util.List;
import java.util.Optional;

/** The objects from which Gateways are planned. */
public interface GatewayInputs {
    /** All objects of a resource of Gateway API. */
    List<StoredObject> all(String resource);

    Optional<StoredObject> find(ResourceKey key);

    /** Why a Secret cannot be used for TLS; empty if it can. */
    Optional<String> certificateProblem(StoredObject secret);
}
