package dev.troupe.api.validation.pod;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.validation.common.Fields;
import dev.troupe.api.validation.common.KindWarnings;
import dev.troupe.api.validation.common.Path;
import java.util.List;

/** Warns about PodTemplates. */
public final class PodTemplateWarnings implements KindWarnings {
    @Override
    public void create(ObjectNode object, List<String> warnings) {
        PodWarnings.check(Fields.object(object, "template"), Path.TEMPLATE, warnings);
    }

    @Override
    public void update(ObjectNode old, ObjectNode next, List<String> warnings) {
        if (!old.path("template").equals(next.path("template"))) {
            create(next, warnings);
        }
    }
}
