package dev.troupe.api.validation.core;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.FieldError;
import dev.troupe.api.validation.common.Errors;
import dev.troupe.api.validation.common.Fields;
import dev.troupe.api.validation.common.KindValidation;
import dev.troupe.api.validation.common.LabelRules;
import dev.troupe.api.validation.common.NameRule;
import dev.troupe.api.validation.common.Names;
import dev.troupe.api.validation.common.Path;
import java.util.List;

/**
 * Validates Events in the core group's format. Old clients omit {@code eventTime}, and few fields are required then;
 * with it, an event must contain its reporter and action.
 */
public final class EventValidation implements KindValidation {
    private static final int NAME_MAX = 128;
    private static final int MESSAGE_MAX = 1024;
    private static final List<String> IMMUTABLE = List.of(
            "involvedObject",
            "reason",
            "message",
            "source",
            "firstTimestamp",
            "lastTimestamp",
            "count",
            "type",
            "eventTime",
            "action",
            "related",
            "reportingComponent",
            "reportingInstance");

    @Override
    public NameRule names() {
        return NameRule.PATH_SEGMENT;
    }

    @Override
    public void content(ObjectNode event, Errors errors) {
        String namespace = Fields.text(Fields.object(event, "metadata"), "namespace");
        String about = Fields.text(Fields.object(event, "involvedObject"), "namespace");
        boolean reported = Fields.has(event, "eventTime");
        boolean fits =
                about.isEmpty() ? mayHoldClusterScoped(namespace, reported) : reported || namespace.equals(about);
        if (!fits) {
            errors.invalid(Path.root("involvedObject").child("namespace"), about, "does not match event.namespace");
        }
        if (reported) {
            report(event, errors);
        }
    }

    /** The further errors in an event that is created through {@code events.k8s.io}, in the core group's format. */
    public static List<FieldError> createdInEventsGroup(ObjectNode event) {
        Errors errors = new Errors();
        String name = Fields.text(Fields.object(event, "metadata"), "name");
        errors.invalid(Path.METADATA.child("name"), name, Names.dnsSubdomain(name));
        series(event, errors);
        if (!Fields.has(event, "eventTime")) {
            errors.required(Path.root("eventTime"));
        }
        String type = Fields.text(event, "type");
        if (!type.equals("Normal") && !type.equals("Warning")) {
            errors.invalid(Path.root("type"), "", "has invalid value: " + type);
        }
        for (String field : List.of("firstTimestamp", "lastTimestamp", "count", "source")) {
            if (!isZero(event.path(field))) {
                errors.invalid(Path.root(field), "", "needs to be unset");
            }
        }
        return errors.toList();
    }

    /** As {@link #createdInEventsGroup}, for a change: only the metadata and the series can change. */
    public static List<FieldError> updatedInEventsGroup(ObjectNode old, ObjectNode next) {
        Errors errors = new Errors();
        if (!old.path("series").equals(next.path("series"))) {
            series(next, errors);
        }
        for (String field : IMMUTABLE) {
            JsonNode value = next.path(field);
            if (!value.equals(old.path(field)) && !(isZero(value) && isZero(old.path(field)))) {
                // Kubernetes' message has the name from the newer group only for this field.
                Path path = Path.root(field.equals("reportingComponent") ? "reportingController" : field);
                errors.invalid(path, value, Errors.IMMUTABLE);
            }
        }
        return errors.toList();
    }

    private static void series(ObjectNode event, Errors errors) {
        if (Fields.has(event, "series")) {
            JsonNode series = Fields.object(event, "series");
            if (Fields.number(series, "count") < 2) {
                errors.invalid(Path.root("series").child("count"), "", "should be at least 2");
            }
            if (!Fields.has(series, "lastObservedTime")) {
                errors.required(Path.root("series").child("lastObservedTime"));
            }
        }
    }

    private static boolean isZero(JsonNode value) {
        return value.isObject()
                ? value.valueStream().allMatch(EventValidation::isZero)
                : value.asText("").isEmpty() || (value.isNumber() && value.asLong() == 0);
    }

    /** Events about cluster-scoped objects are in these namespaces. */
    private static boolean mayHoldClusterScoped(String namespace, boolean reported) {
        return namespace.equals("default") || (reported ? namespace.equals("kube-system") : namespace.isEmpty());
    }

    private static void report(ObjectNode event, Errors errors) {
        String component = Fields.text(event, "reportingComponent");
        Path path = Path.root("reportingComponent");
        if (component.isEmpty()) {
            errors.required(path);
        }
        LabelRules.labelName(component, path, errors);
        bounded(event, "reportingInstance", true, NAME_MAX, errors);
        bounded(event, "action", true, NAME_MAX, errors);
        bounded(event, "reason", true, NAME_MAX, errors);
        bounded(event, "message", false, MESSAGE_MAX, errors);
    }

    private static void bounded(ObjectNode event, String field, boolean required, int maxLength, Errors errors) {
        String value = Fields.text(event, field);
        if (required && value.isEmpty()) {
            errors.required(Path.root(field));
        } else if (value.length() > maxLength) {
            errors.invalid(Path.root(field), "", "can have at most " + maxLength + " characters");
        }
    }
}
