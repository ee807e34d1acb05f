package dev.troupe.api.validation.server;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.validation.common.Errors;
import dev.troupe.api.validation.common.Fields;
import dev.troupe.api.validation.common.KindValidation;
import dev.troupe.api.validation.common.NameRule;
import dev.troupe.api.validation.common.Names;
import dev.troupe.api.validation.common.Path;

/** Validates APIServices: a name that tells the group version, priorities, and the Service of another server. */
public final class ApiServiceValidation implements KindValidation {
    private static final int MAX_GROUP_PRIORITY = 20_000;
    private static final int MAX_VERSION_PRIORITY = 1_000;

    @Override
    public NameRule names() {
        return NameRule.PATH_SEGMENT;
    }

    @Override
    public void content(ObjectNode apiService, Errors errors) {
        JsonNode spec = Fields.object(apiService, "spec");
        String group = Fields.text(spec, "group");
        String version = Fields.text(spec, "version");
        String required = version + '.' + group;
        String name = Fields.text(Fields.object(apiService, "metadata"), "name");
        if (!name.equals(required)) {
            errors.invalid(
                    Path.METADATA.child("name"), name, "must be `spec.version+\".\"+spec.group`: \"" + required + '"');
        }
        if (!group.isEmpty()) {
            errors.invalid(Path.SPEC.child("group"), group, Names.dnsSubdomain(group));
        } else if (!version.equals("v1")) {
            errors.required(Path.SPEC.child("group"), "only v1 may have an empty group and it better be legacy kube");
        }
        errors.invalid(Path.SPEC.child("version"), version, Names.dns1035Label(version));
        priority(spec, "groupPriorityMinimum", MAX_GROUP_PRIORITY, errors);
        priority(spec, "versionPriority", MAX_VERSION_PRIORITY, errors);
        if (Fields.has(spec, "service")) {
            service(spec, errors);
            return;
        }
        if (!Fields.text(spec, "caBundle").isEmpty()) {
            errors.invalid(
                    Path.SPEC.child("caBundle"), bytes(spec) + " bytes", "local APIServices may not have a caBundle");
        }
        if (Fields.flag(spec, "insecureSkipTLSVerify")) {
            errors.invalid(
                    Path.SPEC.child("insecureSkipTLSVerify"),
                    spec.path("insecureSkipTLSVerify"),
                    "local APIServices may not have insecureSkipTLSVerify");
        }
    }

    private static int bytes(JsonNode spec) {
        String base64 = Fields.text(spec, "caBundle").replace("=", "");
        return base64.length() * 3 / 4;
    }

    private static void priority(JsonNode spec, String field, int limit, Errors errors) {
        long priority = Fields.number(spec, field);
        if (priority <= 0 || priority > limit) {
            errors.invalid(Path.SPEC.child(field), priority, "must be positive and less than " + limit);
        }
    }

    private static void service(JsonNode spec, Errors errors) {
        JsonNode service = Fields.object(spec, "service");
        Path at = Path.SPEC.child("service");
        for (String field : new String[] {"namespace", "name"}) {
            if (Fields.text(service, field).isEmpty()) {
                errors.required(at.child(field), "");
            }
        }
        long port = Fields.number(service, "port");
        if (port < 1 || port > 65_535) {
            errors.invalid(at.child("port"), port, "port is not valid: must be between 1 and 65535, inclusive");
        }
        if (Fields.flag(spec, "insecureSkipTLSVerify") && Fields.has(spec, "caBundle")) {
            errors.invalid(
                    Path.SPEC.child("insecureSkipTLSVerify"),
                    spec.path("insecureSkipTLSVerify"),
                    "may not be true if caBundle is present");
        }
    }
}
