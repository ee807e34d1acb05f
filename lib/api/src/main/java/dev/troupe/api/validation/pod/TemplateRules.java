package dev.troupe.api.validation.pod;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.validation.common.Errors;
import dev.troupe.api.validation.common.Fields;
import dev.troupe.api.validation.common.LabelRules;
import dev.troupe.api.validation.common.Path;
import java.util.List;

/** Rules for the pod templates of workloads whose pods always run. */
public final class TemplateRules {
    private TemplateRules() {}

    /** Adds the error that the workload does not select the pods of its own template. */
    public static void unselected(JsonNode template, Path path, Errors errors) {
        errors.invalid(
                path.child("metadata").child("labels"),
                LabelRules.sorted(Fields.object(template, "metadata"), "labels"),
                "`selector` does not match template `labels`");
    }

    /** @param kind the kind of the workload, for the message */
    public static void runsForever(JsonNode template, String kind, Path path, Errors errors) {
        JsonNode spec = Fields.object(template, "spec");
        Path specPath = path.child("spec");
        String restart = Fields.text(spec, "restartPolicy");
        if (!restart.equals("Always")) {
            errors.notSupported(specPath.child("restartPolicy"), restart, List.of("Always"));
        }
        if (Fields.has(spec, "activeDeadlineSeconds")) {
            errors.forbidden(
                    specPath.child("activeDeadlineSeconds"), "activeDeadlineSeconds in " + kind + " is not Supported");
        }
    }
}
