package dev.troupe.node.plan;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.Service;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Looks up the other objects that a pod's containers use. */
public interface ObjectLookup {
    /** Null if there is none. */
    @Nullable
    ConfigMap configMap(String namespace, String name);

    /** Null if there is none. */
    @Nullable
    Secret secret(String namespace, String name);

    /** Null if there is none. */
    @Nullable
    Service service(String namespace, String name);

    /** The runtime's handler for a RuntimeClass; null if there is no such class. */
    @Nullable
    String runtimeHandler(String runtimeClass);

    /** All of a namespace, by name. As with {@link #service}, only name, cluster IP and ports are set; do not change them. */
    List<Service> services(String namespace);
}
