package dev.troupe.api.validation.batch;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.validation.common.Fields;
import dev.troupe.api.validation.common.KindWarnings;
import dev.troupe.api.validation.common.NameWarnings;
import dev.troupe.api.validation.core.SettingWarnings;
import java.util.List;

/** Warns about CronJobs. */
public final class CronJobWarnings implements KindWarnings {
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
        SettingWarnings.timeZoneInSchedule(Fields.object(next, "spec"), warnings);
    }
}
