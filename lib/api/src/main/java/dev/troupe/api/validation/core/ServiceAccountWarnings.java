package dev.troupe.api.validation.core;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.validation.common.Fields;
import dev.troupe.api.validation.common.KindWarnings;
import java.util.List;

/** Warns about ServiceAccounts that get a deprecated annotation. */
public final class ServiceAccountWarnings implements KindWarnings {
    private static final String MOUNTABLE_SECRETS = "kubernetes.io/enforce-mountable-secrets";

    @Override
    public void create(ObjectNode object, List<String> warnings) {
        if (Fields.object(Fields.object(object, "metadata"), "annotations").has(MOUNTABLE_SECRETS)) {
            warnings.add("metadata.annotations[" + MOUNTABLE_SECRETS
                    + "]: deprecated in v1.32+; prefer separate namespaces to isolate access to mounted secrets");
        }
    }

    @Override
    public void update(ObjectNode old, ObjectNode next, List<String> warnings) {
        if (!old.at("/metadata/annotations").has(MOUNTABLE_SECRETS)) {
            create(next, warnings);
        }
    }
}
