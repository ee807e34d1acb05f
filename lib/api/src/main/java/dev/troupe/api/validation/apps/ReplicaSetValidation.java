package dev.troupe.api.validation.apps;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.validation.common.Errors;
import dev.troupe.api.validation.common.Fields;
import dev.troupe.api.validation.common.KindValidation;
import dev.troupe.api.validation.common.NameRule;
import java.util.List;

/** Validates ReplicaSets. */
public final class ReplicaSetValidation implements KindValidation {

    @Override
    public NameRule names() {
        return NameRule.DNS_SUBDOMAIN;
    }

    @Override
    public void content(ObjectNode replicaSet, Errors errors) {
        WorkloadRules.spec(Fields.object(replicaSet, "spec"), errors);
    }

    @Override
    public void update(ObjectNode old, ObjectNode next, Errors errors) {
        WorkloadRules.selectorIsImmutable(old, next, errors);
    }

    @Override
    public void status(ObjectNode old, ObjectNode next, Errors errors) {
        WorkloadRules.counts(
                Fields.object(next, "status"),
                List.of("observedGeneration"),
                List.of("fullyLabeledReplicas", "readyReplicas", "availableReplicas"),
                errors);
    }
}
