package dev.troupe.api.validation.core;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.validation.common.Fields;
import dev.troupe.api.validation.common.KindWarnings;
import java.util.List;

/** Warns about Nodes with fields that are no longer used. */
public final class NodeWarnings implements KindWarnings {
    @Override
    public void content(ObjectNode object, List<String> warnings) {
        JsonNode spec = Fields.object(object, "spec");
        if (Fields.has(spec, "configSource")) {
            warnings.add("spec.configSource: the feature is removed");
        }
        if (!Fields.text(spec, "externalID").isEmpty()) {
            warnings.add("spec.externalID: this field is deprecated, and is unused by Kubernetes");
        }
    }
}
