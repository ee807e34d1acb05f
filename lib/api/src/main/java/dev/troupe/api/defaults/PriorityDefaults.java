package dev.troupe.api.defaults;

import com.fasterxml.jackson.databind.node.ObjectNode;

/** Defaults of PriorityClasses: the value 0, and preemption of lower priorities. */
final class PriorityDefaults {
    private PriorityDefaults() {}

    static void priorityClass(ObjectNode priorityClass) {
        TreeDefaults.number(priorityClass, "value", 0);
        if (TreeDefaults.isAbsent(priorityClass, "preemptionPolicy")) {
            priorityClass.put("preemptionPolicy", "PreemptLowerPriority");
        }
    }
}
