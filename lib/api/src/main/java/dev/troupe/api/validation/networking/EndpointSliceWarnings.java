package dev.troupe.api.validation.networking;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.validation.common.Fields;
import dev.troupe.api.validation.common.KindWarnings;
import java.util.List;

/** Warns about EndpointSlices. */
public final class EndpointSliceWarnings implements KindWarnings {
    @Override
    public void create(ObjectNode object, List<String> warnings) {
        if (Fields.text(object, "addressType").equals("FQDN")) {
            warnings.add("spec.addressType: FQDN endpoints are deprecated");
        }
    }

    @Override
    public void content(ObjectNode object, List<String> warnings) {
        AddressWarnings.slice(object, warnings);
    }
}
