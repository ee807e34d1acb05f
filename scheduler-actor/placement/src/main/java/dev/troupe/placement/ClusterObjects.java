package dev.troupe.placement;

import dev.troupe.protocol.object.StoredObject;
import java.util.List;

/** Reads the present objects of a cluster, from a node's memory or through the API. */
@FunctionalInterface
public interface ClusterObjects {
    /** Returns the objects of a resource in a namespace, or in all if the namespace is empty. */
    List<StoredObject> list(String resource, String namespace);
}
