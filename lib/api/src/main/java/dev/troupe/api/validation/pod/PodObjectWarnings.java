package dev.troupe.api.validation.pod;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.validation.common.KindWarnings;
import dev.troupe.api.validation.common.NameWarnings;
import java.util.List;

/** Warns about new Pods. There are no warnings about changes, which users rarely make. */
public final class PodObjectWarnings implements KindWarnings {
    @Override
    public List<String> sent(ObjectNode object) {
        return PodWarnings.appArmorAnnotations(object);
    }

    @Override
    public void create(ObjectNode object, List<String> warnings) {
        NameWarnings.pod(object, warnings);
        PodWarnings.check(object, null, warnings);
    }
}
