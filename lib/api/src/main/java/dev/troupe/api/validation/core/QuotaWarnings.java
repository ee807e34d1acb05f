package dev.troupe.api.validation.core;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.validation.common.Fields;
import dev.troupe.api.validation.common.KindWarnings;
import java.util.List;

/** Warns about new ResourceQuotas. */
public final class QuotaWarnings implements KindWarnings {
    @Override
    public void create(ObjectNode object, List<String> warnings) {
        SettingWarnings.quota(Fields.object(object, "spec"), warnings);
    }
}
