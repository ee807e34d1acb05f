package dev.troupe.api.validation.networking;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.validation.common.Fields;
import dev.troupe.api.validation.common.KindWarnings;
import java.util.List;

/** Warns about new Ingresses. */
public final class IngressWarnings implements KindWarnings {
    private static final String INGRESS_CLASS = "kubernetes.io/ingress.class";

    @Override
    public void create(ObjectNode object, List<String> warnings) {
        JsonNode metadata = Fields.object(object, "metadata");
        JsonNode spec = Fields.object(object, "spec");
        boolean annotated = Fields.object(metadata, "annotations").has(INGRESS_CLASS);
        if (annotated && !Fields.has(spec, "ingressClassName")) {
            warnings.add(
                    "annotation \"" + INGRESS_CLASS + "\" is deprecated, please use 'spec.ingressClassName' instead");
        }
        boolean toResource = Fields.has(Fields.object(spec, "defaultBackend"), "resource");
        for (JsonNode rule : Fields.list(spec, "rules")) {
            for (JsonNode path : Fields.list(Fields.object(rule, "http"), "paths")) {
                toResource |= Fields.has(Fields.object(path, "backend"), "resource");
            }
        }
        if (toResource && Fields.text(spec, "ingressClassName").equals("troupe")) {
            warnings.add("spec: the class troupe leads to Services only, not to other resources");
        }
    }
}
