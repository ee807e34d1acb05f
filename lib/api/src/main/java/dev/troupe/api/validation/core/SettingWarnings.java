package dev.troupe.api.validation.core;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.quantity.Quantity;
import dev.troupe.api.validation.common.Fields;
import dev.troupe.api.validation.common.KindWarnings;
import java.util.List;
import java.util.Locale;

/** Warnings about single settings of workloads, quotas and drivers. */
public final class SettingWarnings {
    public static final KindWarnings RESOURCE_SLICE =
            KindWarnings.ofContent((slice, warnings) -> resourceSlice(Fields.object(slice, "spec"), warnings));

    private static final List<String> LIMITED = List.of("cpu", "memory", "storage", "ephemeral-storage");

    private SettingWarnings() {}

    public static void statefulSet(JsonNode spec, List<String> warnings) {
        if (Fields.number(spec, "revisionHistoryLimit") < 0) {
            warnings.add("spec.revisionHistoryLimit: a negative value retains all historical revisions;"
                    + " a value >= 0 is recommended");
        }
    }

    /** Requests above the limits can never be used up. */
    public static void quota(JsonNode spec, List<String> warnings) {
        JsonNode hard = Fields.object(spec, "hard");
        for (String resource : LIMITED) {
            boolean bare = !hard.has("requests." + resource) && (resource.equals("cpu") || resource.equals("memory"));
            String requests = bare ? resource : "requests." + resource;
            String limits = "limits." + resource;
            Quantity requested = Quantity.parseOrNull(hard.path(requests).asText(""));
            Quantity limited = Quantity.parseOrNull(hard.path(limits).asText(""));
            if (requested != null && limited != null && requested.compareTo(limited) > 0) {
                warnings.add("ResourceQuota " + requests + " (" + requested + ") should be less than " + limits + " ("
                        + limited + ")");
            }
        }
    }

    /** @param old the driver before a change, an empty object for a new one */
    public static void csiDriver(ObjectNode old, ObjectNode next, List<String> warnings) {
        JsonNode spec = Fields.object(next, "spec");
        JsonNode requests = Fields.list(spec, "tokenRequests");
        if (!requests.isEmpty()
                && !requests.equals(Fields.list(Fields.object(old, "spec"), "tokenRequests"))
                && !Fields.has(spec, "serviceAccountTokenInSecrets")) {
            warnings.add("spec.serviceAccountTokenInSecrets is unset; if supported by this CSI driver, set to true to"
                    + " prevent possible logging of tokens in volume attributes");
        }
    }

    public static void resourceSlice(JsonNode spec, List<String> warnings) {
        String driver = Fields.text(spec, "driver");
        if (!driver.equals(driver.toLowerCase(Locale.ROOT))) {
            warnings.add(
                    "spec.driver: driver names should be lowercase; \"" + driver + "\" contains uppercase characters");
        }
    }

    /** New CronJobs cannot have one; Kubernetes names the field in this way. */
    public static void timeZoneInSchedule(JsonNode spec, List<String> warnings) {
        if (Fields.text(spec, "schedule").contains("TZ")) {
            warnings.add("cannot use TZ or CRON_TZ in spec.spec.schedule, use timeZone instead, see"
                    + " https://kubernetes.io/docs/concepts/workloads/controllers/cron-jobs/ for more details");
        }
    }
}
