package dev.troupe.api.validation.batch;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.cron.CronSchedule;
import dev.troupe.api.cron.CronSyntaxException;
import dev.troupe.api.cron.TimeZones;
import dev.troupe.api.validation.common.Errors;
import dev.troupe.api.validation.common.Fields;
import dev.troupe.api.validation.common.KindValidation;
import dev.troupe.api.validation.common.NameRule;
import dev.troupe.api.validation.common.Path;
import java.time.ZoneOffset;
import java.util.List;
import java.util.regex.Pattern;

/** Validates CronJobs. */
public final class CronJobValidation implements KindValidation {
    /** The names of its Jobs have eleven characters more, and at most 63. */
    private static final int MAX_NAME = 52;

    private static final List<String> POLICIES = List.of("Allow", "Forbid", "Replace");
    private static final Pattern ZONE_PART = Pattern.compile("(?!-|\\.\\.?$)[A-Za-z.\\-_0-9+]{1,14}");

    @Override
    public NameRule names() {
        return NameRule.DNS_SUBDOMAIN;
    }

    @Override
    public void create(ObjectNode cronJob, Errors errors) {
        String name = Fields.text(Fields.object(cronJob, "metadata"), "name");
        if (name.length() > MAX_NAME) {
            errors.invalid(Path.METADATA.child("name"), name, "must be no more than 52 characters");
        }
    }

    @Override
    public void content(ObjectNode cronJob, Errors errors) {
        JsonNode spec = Fields.object(cronJob, "spec");
        schedule(Fields.text(spec, "schedule"), Path.SPEC.child("schedule"), errors);
        errors.nonNegative(Path.SPEC, spec, "startingDeadlineSeconds");
        if (Fields.has(spec, "timeZone")) {
            timeZone(Fields.text(spec, "timeZone"), Path.SPEC.child("timeZone"), errors);
        }
        String policy = Fields.text(spec, "concurrencyPolicy");
        if (!POLICIES.contains(policy)) {
            errors.notSupported(Path.SPEC.child("concurrencyPolicy"), policy, POLICIES);
        }
        JsonNode job = Fields.object(Fields.object(spec, "jobTemplate"), "spec");
        Path path = Path.SPEC.child("jobTemplate").child("spec");
        JobSpecRules.check(job, path, errors);
        if (Fields.has(job, "selector")) {
            errors.invalid(path.child("selector"), job.path("selector"), "`selector` will be auto-generated");
        }
        if (Fields.flag(job, "manualSelector")) {
            errors.notSupported(path.child("manualSelector"), job.path("manualSelector"), List.of("nil", "false"));
        }
        errors.nonNegative(Path.SPEC, spec, "successfulJobsHistoryLimit");
        errors.nonNegative(Path.SPEC, spec, "failedJobsHistoryLimit");
    }

    private static void schedule(String schedule, Path path, Errors errors) {
        if (schedule.isEmpty()) {
            errors.required(path);
        } else if (schedule.contains("TZ")) {
            errors.invalid(path, schedule, "cannot use TZ or CRON_TZ in schedule, use timeZone field instead");
        } else {
            try {
                CronSchedule.parse(schedule, ZoneOffset.UTC);
            } catch (CronSyntaxException e) {
                errors.invalid(path, schedule, e.text());
            }
        }
    }

    private static void timeZone(String zone, Path path, Errors errors) {
        if (zone.isEmpty()) {
            errors.invalid(path, zone, "timeZone must be nil or non-empty string");
        } else if (zone.equalsIgnoreCase("Local")) {
            errors.invalid(
                    path, zone, "timeZone must be an explicit time zone as defined in https://www.iana.org/time-zones");
        } else if (!List.of(zone.split("/", -1)).stream()
                        .allMatch(part -> ZONE_PART.matcher(part).matches())
                || TimeZones.find(zone).isEmpty()) {
            errors.invalid(path, zone, "unknown time zone " + zone);
        }
    }
}
