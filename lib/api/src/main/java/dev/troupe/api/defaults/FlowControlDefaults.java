package dev.troupe.api.defaults;

import com.fasterxml.jackson.databind.node.ObjectNode;

/** Defaults of FlowSchemas and PriorityLevelConfigurations. */
final class FlowControlDefaults {
    private static final int PRECEDENCE = 1000;
    private static final int SHARES = 30;
    private static final int HAND_SIZE = 8;
    private static final int QUEUES = 64;
    private static final int QUEUE_LENGTH = 50;

    private FlowControlDefaults() {}

    static void schema(ObjectNode schema) {
        TreeDefaults.nonZero(TreeDefaults.child(schema, "spec"), "matchingPrecedence", PRECEDENCE);
    }

    static void level(ObjectNode level) {
        ObjectNode spec = TreeDefaults.child(level, "spec");
        if (spec.get("exempt") instanceof ObjectNode exempt) {
            TreeDefaults.number(exempt, "nominalConcurrencyShares", 0);
            TreeDefaults.number(exempt, "lendablePercent", 0);
        }
        if (spec.get("limited") instanceof ObjectNode limited) {
            TreeDefaults.number(limited, "nominalConcurrencyShares", SHARES);
            TreeDefaults.number(limited, "lendablePercent", 0);
            if (limited.path("limitResponse").get("queuing") instanceof ObjectNode queuing) {
                TreeDefaults.nonZero(queuing, "handSize", HAND_SIZE);
                TreeDefaults.nonZero(queuing, "queues", QUEUES);
                TreeDefaults.nonZero(queuing, "queueLengthLimit", QUEUE_LENGTH);
            }
        }
    }
}
