package dev.troupe.api.validation.apps;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.validation.common.KindWarnings;
import java.util.List;

/** Warns about DaemonSets. */
public final class DaemonSetWarnings implements KindWarnings {
    @Override
    public void create(ObjectNode object, List<String> warnings) {
        WorkloadWarnings.template(object, warnings);
    }

    @Override
    public void update(ObjectNode old, ObjectNode next, List<String> warnings) {
        WorkloadWarnings.changedTemplate(old, next, warnings);
    }
}
