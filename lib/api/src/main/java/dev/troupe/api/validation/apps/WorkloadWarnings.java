package dev.troupe.api.validation.apps;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.validation.common.Fields;
import dev.troupe.api.validation.common.KindWarnings;
import dev.troupe.api.validation.common.NameWarnings;
import dev.troupe.api.validation.common.Path;
import dev.troupe.api.validation.pod.PodWarnings;
import java.util.List;

/** Warns about Deployments, ReplicaSets and ReplicationControllers. */
public final class WorkloadWarnings implements KindWarnings {
    @Override
    public void create(ObjectNode object, List<String> warnings) {
        NameWarnings.workload(object, warnings);
        template(object, warnings);
    }

    @Override
    public void update(ObjectNode old, ObjectNode next, List<String> warnings) {
        changedTemplate(old, next, warnings);
    }

    static void template(ObjectNode workload, List<String> warnings) {
        PodWarnings.check(
                Fields.object(Fields.object(workload, "spec"), "template"), Path.SPEC.child("template"), warnings);
    }

    static void changedTemplate(ObjectNode old, ObjectNode next, List<String> warnings) {
        if (!old.path("spec").equals(next.path("spec"))) {
            template(next, warnings);
        }
    }
}
