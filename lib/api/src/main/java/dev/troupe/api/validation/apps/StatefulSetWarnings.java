package dev.troupe.api.validation.apps;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.validation.common.Fields;
import dev.troupe.api.validation.common.KindWarnings;
import dev.troupe.api.validation.core.SettingWarnings;
import dev.troupe.api.validation.storage.StorageWarnings;
import java.util.List;

/** Warns about StatefulSets. */
public final class StatefulSetWarnings implements KindWarnings {
    @Override
    public void create(ObjectNode object, List<String> warnings) {
        WorkloadWarnings.template(object, warnings);
        StorageWarnings.templates(object, "", warnings);
    }

    @Override
    public void update(ObjectNode old, ObjectNode next, List<String> warnings) {
        WorkloadWarnings.changedTemplate(old, next, warnings);
        StorageWarnings.templates(next, "Spec", warnings);
    }

    @Override
    public void content(ObjectNode object, List<String> warnings) {
        SettingWarnings.statefulSet(Fields.object(object, "spec"), warnings);
    }
}
