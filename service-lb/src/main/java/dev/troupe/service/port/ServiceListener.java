package dev.troupe.service.port;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Collection;
import org.jspecify.annotations.Nullable;

/** Gets the Services that the node's Service proxy follows. */
public interface ServiceListener {
    /**
     * @param name the Service's name, as {@code NAMESPACE/NAME}
     * @param service the Service, or null if it was deleted
     * @param slices its EndpointSlices
     */
    default void update(String name, @Nullable JsonNode service, Collection<? extends JsonNode> slices) {}

    /** All Services have been set. */
    default void complete() {}
}
