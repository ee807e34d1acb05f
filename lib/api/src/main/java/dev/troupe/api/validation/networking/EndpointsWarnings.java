package dev.troupe.api.validation.networking;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.validation.common.KindWarnings;
import java.util.List;

/** Warns about Endpoints. */
public final class EndpointsWarnings implements KindWarnings {
    @Override
    public List<String> deprecation() {
        return List.of("v1 Endpoints is deprecated in v1.33+; use discovery.k8s.io/v1 EndpointSlice");
    }

    @Override
    public void content(ObjectNode object, List<String> warnings) {
        AddressWarnings.endpoints(object, warnings);
    }
}
