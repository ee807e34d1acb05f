package dev.troupe.api.validation.server;

import static dev.troupe.api.validation.Manifests.create;
import static dev.troupe.api.validation.Manifests.defaulted;
import static dev.troupe.api.validation.Manifests.object;
import static dev.troupe.api.validation.Manifests.update;
import static dev.troupe.api.validation.Manifests.with;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import org.junit.jupiter.api.Test;

/** FlowSchema, PriorityLevelConfiguration and PriorityClass. */
public class FlowControlValidationTest {
    private static final String RULE = "/spec/rules/0";

    public static ObjectNode schema() {
        return object("""
            kind: FlowSchema
            metadata: {name: mine}
            spec:
              priorityLevelConfiguration: {name: low}
              rules:
              - subjects: [{kind: User, user: {name: bob}}]
                resourceRules: [{verbs: [get], apiGroups: [''], resources: [pods], namespaces: ['*']}]
            """);
    }

    public static ObjectNode level() {
        return object("""
            kind: PriorityLevelConfiguration
            metadata: {name: low}
            spec: {type: Limited, limited: {limitResponse: {type: Queue, queuing: {}}}}
            """);
    }

    @Test
    void schemasHaveAPrecedence() {
        ObjectNode schema = defaulted(schema());
        assertThat(create(schema)).isEmpty();
        assertThat(schema.at("/spec/matchingPrecedence").asInt()).isEqualTo(1000);
        assertThat(create(with(schema(), "/spec/matchingPrecedence", "1")))
                .containsExactly("spec.matchingPrecedence: Invalid value: 1: only the schema named 'exempt' may have"
                        + " matchingPrecedence 1");
    }

    @Test
    void rulesAreAboutSomebodyAndSomething() {
        assertThat(create(with(schema(), RULE, "{subjects: [{kind: Group, user: {name: a}}]}")))
                .containsExactly(
                        "spec.rules[0].subjects[0].group: Required value: group is required when subject kind is"
                                + " 'Group'",
                        "spec.rules[0].subjects[0].user: Forbidden: user is forbidden when subject kind is not 'User'",
                        "spec.rules[0]: Required value: at least one of resourceRules and nonResourceRules has to be"
                                + " non-empty");
        assertThat(create(with(
                        schema(),
                        RULE + "/nonResourceRules",
                        "[{verbs: ['*', get], nonResourceURLs: [healthz, /a*]}]")))
                .containsExactly(
                        "spec.rules[0].nonResourceRules[0].verbs: Invalid value: [\"*\",\"get\"]: if '*' is present,"
                                + " must not specify other verbs",
                        "spec.rules[0].nonResourceRules[0].nonResourceURLs[0]: Invalid value: \"healthz\": must start"
                                + " with slash",
                        "spec.rules[0].nonResourceRules[0].nonResourceURLs[1]: Invalid value: \"/a*\": wildcard can"
                                + " only do suffix matching");
    }

    @Test
    void theMandatorySchemaHasFixedContent() {
        assertThat(create(with(schema(), "/metadata/name", "catch-all")))
                .singleElement()
                .asString()
                .endsWith("spec of 'catch-all' must equal the fixed value");
        assertThat(create(object("""
            kind: FlowSchema
            metadata: {name: exempt}
            spec:
              matchingPrecedence: 1
              priorityLevelConfiguration: {name: exempt}
              rules:
              - subjects: [{kind: Group, group: {name: 'system:masters'}}]
                nonResourceRules: [{verbs: ['*'], nonResourceURLs: ['*']}]
                resourceRules:
                - {verbs: ['*'], apiGroups: ['*'], resources: ['*'], clusterScope: true, namespaces: ['*']}
            """))).isEmpty();
    }

    @Test
    void levelsGetTheirNumbers() {
        ObjectNode level = defaulted(level());
        assertThat(create(level)).isEmpty();
        assertThat(level.at("/spec/limited").toString())
                .isEqualTo("{\"limitResponse\":{\"type\":\"Queue\",\"queuing\":{\"handSize\":8,\"queues\":64,"
                        + "\"queueLengthLimit\":50}},\"nominalConcurrencyShares\":30,\"lendablePercent\":0}");
    }

    @Test
    void refusesBadLevels() {
        assertThat(create(with(level(), "/spec/type", "Exempt")))
                .containsExactly(
                        "spec.type: Invalid value: \"Exempt\": must be 'Exempt' if and only if `name` is 'exempt'",
                        "spec.limited: Forbidden: must be nil if the type is not Limited");
        assertThat(create(with(level(), "/spec/limited/limitResponse/queuing", "{handSize: 11, queues: 64}")))
                .containsExactly(
                        "spec.limited.limitResponse.queuing.handSize: Invalid value: 11: required entropy bits of"
                                + " deckSize 64 and handSize 11 should not be greater than 60");
    }

    @Test
    void prioritiesStayAndThoseOfTheSystemAreKept() {
        ObjectNode gold = object("{kind: PriorityClass, metadata: {name: gold}, value: 100}");
        assertThat(create(gold)).isEmpty();
        assertThat(gold.path("preemptionPolicy").asText()).isEqualTo("PreemptLowerPriority");
        assertThat(update(gold, with(gold.deepCopy(), "/value", "200")))
                .containsExactly("value: Forbidden: may not be changed in an update.");
        assertThat(create(with(gold.deepCopy(), "/value", "1000000001")))
                .containsExactly("value: Forbidden: maximum allowed value of a user defined priority is 1000000000");
        assertThat(create(with(gold.deepCopy(), "/metadata/name", "system-gold")))
                .containsExactly("metadata.name: Forbidden: priority class names with 'system-' prefix are reserved for"
                        + " system use only. error: system-gold is not a known system priority class");
        assertThat(create(object("{kind: PriorityClass, metadata: {name: system-node-critical}, value: 2000001000}")))
                .isEmpty();
    }
}
