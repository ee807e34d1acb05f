package dev.troupe.api.validation.batch;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.validation.common.KindWarnings;
import dev.troupe.api.validation.common.NameWarnings;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Warns about Jobs. */
public final class JobWarnings implements KindWarnings {
    @Override
    public void create(ObjectNode object, List<String> warnings) {
        NameWarnings.workload(object, warnings);
        JobTemplates.warn(object, warnings);
    }

    @Override
    public void update(ObjectNode old, ObjectNode next, List<String> warnings) {
        if (!old.path("spec").equals(next.path("spec"))) {
            JobTemplates.warn(next, warnings);
        }
    }

    @Override
    public List<String> delete(@Nullable String propagation) {
        return propagation == null
                ? List.of("child pods are preserved by default when jobs are deleted; set propagationPolicy=Background"
                        + " to remove them or set propagationPolicy=Orphan to suppress this warning")
                : List.of();
    }
}
