package dev.troupe.api.validation.core;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.SystemPriorities;
import dev.troupe.api.validation.common.Errors;
import dev.troupe.api.validation.common.Fields;
import dev.troupe.api.validation.common.KindValidation;
import dev.troupe.api.validation.common.NameRule;
import dev.troupe.api.validation.common.Path;
import java.util.List;

/** Validates PriorityClasses: an immutable value. Names with the prefix {@code system-} are reserved. */
public final class PriorityClassValidation implements KindValidation {
    private static final List<String> POLICIES = List.of("Never", "PreemptLowerPriority");

    @Override
    public NameRule names() {
        return NameRule.DNS_SUBDOMAIN;
    }

    @Override
    public void content(ObjectNode priorityClass, Errors errors) {
        String policy = Fields.text(priorityClass, "preemptionPolicy");
        if (Fields.has(priorityClass, "preemptionPolicy") && !POLICIES.contains(policy)) {
            errors.notSupported(Path.root("preemptionPolicy"), policy, POLICIES);
        }
    }

    @Override
    public void create(ObjectNode priorityClass, Errors errors) {
        String name = Fields.text(Fields.object(priorityClass, "metadata"), "name");
        long value = Fields.number(priorityClass, "value");
        if (name.startsWith(SystemPriorities.PREFIX)) {
            String problem = systemProblem(name, value, Fields.flag(priorityClass, "globalDefault"));
            if (!problem.isEmpty()) {
                errors.forbidden(
                        Path.METADATA.child("name"),
                        "priority class names with 'system-' prefix are reserved for system use only. error: "
                                + problem);
            }
        } else if (value > SystemPriorities.HIGHEST_OF_USERS) {
            errors.forbidden(
                    Path.root("value"),
                    "maximum allowed value of a user defined priority is " + SystemPriorities.HIGHEST_OF_USERS);
        }
    }

    private static String systemProblem(String name, long value, boolean isDefault) {
        Integer fixed = SystemPriorities.VALUES.get(name);
        if (fixed == null) {
            return name + " is not a known system priority class";
        } else if (fixed != value) {
            return "value of " + name + " PriorityClass must be " + fixed;
        }
        return isDefault ? "globalDefault of " + name + " PriorityClass must be false" : "";
    }

    @Override
    public void update(ObjectNode old, ObjectNode next, Errors errors) {
        if (Fields.number(old, "value") != Fields.number(next, "value")) {
            errors.forbidden(Path.root("value"), "may not be changed in an update.");
        }
        JsonNode policy = next.path("preemptionPolicy");
        if (!old.path("preemptionPolicy").equals(policy)) {
            errors.invalid(Path.root("preemptionPolicy"), policy, Errors.IMMUTABLE);
        }
    }
}
