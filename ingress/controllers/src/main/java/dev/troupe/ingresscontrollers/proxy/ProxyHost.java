package dev.troupe.ingresscontrollers.proxy;

import dev.troupe.api.ResourceKey;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.proxy.control.ProxyFacts;
import dev.troupe.proxy.control.ProxyStatus;
import java.io.IOException;
import java.util.Map;

/** Runs a node's proxy. Its methods block, and one thread at a time calls them. */
public interface ProxyHost {
    /** Gives the proxy these routes, and starts or replaces it if necessary. Without any objects it ends the proxy. */
    ProxyStatus serve(Map<ResourceKey, StoredObject> objects, ProxyFacts facts) throws IOException;

    /** Whether a proxy runs, also one that only drains. */
    boolean isActive() throws IOException;
}
