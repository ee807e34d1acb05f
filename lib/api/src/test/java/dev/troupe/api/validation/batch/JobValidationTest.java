package dev.troupe.api.validation.batch;

import static dev.troupe.api.validation.Manifests.create;
import static dev.troupe.api.validation.Manifests.object;
import static dev.troupe.api.validation.Manifests.status;
import static dev.troupe.api.validation.Manifests.update;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.validation.Manifests;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JobValidationTest {

    /** A valid Job with these changes of its spec. */
    private static ObjectNode job(String spec) {
        return merge(object("""
                apiVersion: batch/v1
                kind: Job
                metadata: {name: pi, namespace: default}
                spec:
                  manualSelector: true
                  selector: {matchLabels: {app: pi}}
                  template:
                    metadata: {labels: {app: pi}}
                    spec: {restartPolicy: Never, containers: [{name: main, image: perl}]}
                """), "spec", spec);
    }

    private static ObjectNode merge(ObjectNode object, String field, String changes) {
        ObjectNode target = object.withObject("/" + field);
        object("{" + changes + "}").properties().forEach(entry -> {
            if (entry.getValue() instanceof ObjectNode nested && target.get(entry.getKey()) instanceof ObjectNode old) {
                old.setAll(nested);
            } else {
                target.set(entry.getKey(), entry.getValue());
            }
        });
        return object;
    }

    @Test
    void aMissingSelectorSelectsNothing() {
        assertThat(create(job("selector: null")))
                .satisfiesExactly(
                        first -> assertThat(first).isEqualTo("spec.selector: Required value"),
                        second -> assertThat(second).endsWith("`selector` does not match template `labels`"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            completions: 1000000 |
            completions: -1 | spec.completions: Invalid value: -1: must be greater than or equal to 0
            maxFailedIndexes: 1, completionMode: Indexed, completions: 2 | spec.backoffLimitPerIndex: Required value: when maxFailedIndexes is specified
            managedBy: queue | spec.managedBy: Invalid value: "queue": must be a domain-prefixed path (such as "acme.io/foo")
            managedBy: example.com/queue |
            completionMode: Some | spec.completionMode: Unsupported value: "Some": supported values: "NonIndexed", "Indexed"
            completionMode: Indexed, parallelism: 1 | spec.completions: Required value: when completion mode is Indexed
            completionMode: Indexed, completions: 3, parallelism: 100001 | spec.parallelism: Invalid value: 100001: must be less than or equal to 100000 when completion mode is Indexed
            completionMode: Indexed, completions: 200000, backoffLimitPerIndex: 1 | spec.maxFailedIndexes: Required value: must be specified when completions is above 100000
            backoffLimitPerIndex: 1 | spec.backoffLimitPerIndex: Invalid value: 1: requires indexed completion mode
            podReplacementPolicy: Never | spec.podReplacementPolicy: Unsupported value: "Never": supported values: "Failed", "TerminatingOrFailed"
            `selector: {matchLabels: {app: e}}` | spec.template.metadata.labels: Invalid value: {"app":"pi"}: `selector` does not match template `labels`
            `template: {spec: {containers: [{name: main, image: perl}]}}` | spec.template.spec.restartPolicy: Required value: valid values: "OnFailure", "Never"
            `successPolicy: {rules: [{succeededCount: 1}]}` | spec.successPolicy: Invalid value: {"rules":[{"succeededCount":1}]}: requires indexed completion mode
            `completionMode: Indexed, completions: 3, successPolicy: {rules: [{succeededIndexes: "0-5"}]}` | spec.successPolicy.rules[0].succeededIndexes: Invalid value: "0-5": error parsing succeededIndexes: too large index: "5"
            `completionMode: Indexed, completions: 3, successPolicy: {rules: [{succeededIndexes: "2,1"}]}` | spec.successPolicy.rules[0].succeededIndexes: Invalid value: "2,1": error parsing succeededIndexes: non-increasing order, previous: 2, current: 1
            `podFailurePolicy: {rules: [{action: FailJob, onExitCodes: {operator: In, values: [2, 1]}}]}` | spec.podFailurePolicy.rules[0].onExitCodes.values: Invalid value: [2,1]: must be ordered
            `podFailurePolicy: {rules: [{action: FailJob, onExitCodes: {operator: In, values: [0]}}]}` | spec.podFailurePolicy.rules[0].onExitCodes.values[0]: Invalid value: 0: must not be 0 for the In operator
            `podFailurePolicy: {rules: [{action: FailIndex, onPodConditions: [{type: A}]}]}` | spec.podFailurePolicy.rules[0].action: Invalid value: "FailIndex": requires the backoffLimitPerIndex to be set
            `podFailurePolicy: {rules: [{action: Ignore}]}` | spec.podFailurePolicy.rules[0]: Invalid value: specifying one of OnExitCodes and OnPodConditions is required
            `podFailurePolicy: {rules: [{onPodConditions: [{type: A}]}]}` | spec.podFailurePolicy.rules[0].action: Required value: valid values: ["Count" "FailIndex" "FailJob" "Ignore"]
            """)
    void checksTheSpec(String spec, String message) {
        if (message == null) {
            assertThat(create(job(spec))).isEmpty();
        } else {
            // The delimiter and the quotes of the table leave no place for these characters.
            assertThat(create(job(spec))).containsExactly(message);
        }
    }

    @Test
    void anIndexedJobNeedsANameForHostnames() {
        ObjectNode job = job("completionMode: Indexed, completions: 11");
        String name = "a".repeat(61);
        job.withObject("/metadata").put("name", name);
        assertThat(create(job))
                .containsExactly("metadata.name: Invalid value: \"" + name
                        + "\": will not able to create pod with invalid DNS label: " + name + "-10");
    }

    @Test
    void checksGeneratedLabels() {
        ObjectNode job = job("manualSelector: false");
        job.withObject("/metadata").put("uid", "u1");
        assertThat(create(job))
                .contains("spec.template.metadata.labels[controller-uid]: Required value: must be 'u1'")
                .contains("spec.template.metadata.labels[batch.kubernetes.io/job-name]: Required value: must be 'pi'")
                .contains("spec.selector: Invalid value: {\"matchLabels\":{\"app\":\"pi\"}}: `selector` not"
                        + " auto-generated");
    }

    @Test
    void keepsWhatDefinesItsPods() {
        assertThat(update(job(""), job("parallelism: 3, backoffLimit: 2, suspend: true, activeDeadlineSeconds: 5")))
                .containsExactly("spec.completions: Invalid value: null: field is immutable");
        assertThat(update(job("completions: 2"), job("completions: 2, parallelism: 3, suspend: true")))
                .isEmpty();
        assertThat(update(job(""), job("managedBy: example.com/queue")))
                .containsExactly("spec.managedBy: Invalid value: \"example.com/queue\": field is immutable");
        assertThat(update(
                        job("completions: 2, completionMode: Indexed, parallelism: 2"),
                        job("completions: 3, completionMode: Indexed, parallelism: 3")))
                .isEmpty();
        assertThat(update(
                        job("completions: 2, completionMode: Indexed"), job("completions: 3, completionMode: Indexed")))
                .containsExactly("spec.completions: Invalid value: 3: can only be modified in tandem with"
                        + " spec.parallelism");
    }

    @Test
    void aSuspendedJobMayBeSentToOtherNodes() {
        String other = """
                template: {metadata: {labels: {app: pi, zone: a}}, spec: {restartPolicy: Never,
                  nodeSelector: {zone: a}, tolerations: [{key: gpu, operator: Exists}],
                  containers: [{name: main, image: perl, resources: {requests: {cpu: 2}}}]}}
                """;
        ObjectNode suspended = job("suspend: true");
        assertThat(update(suspended, job("suspend: false, " + other))).isEmpty();
        assertThat(update(job(""), job(other))).singleElement().asString().endsWith("field is immutable");
        ObjectNode started = suspended.deepCopy();
        merge(started, "status", "startTime: '2026-01-01T00:00:00Z'");
        assertThat(update(started, job(other + ", suspend: true"))).hasSize(1);
        assertThat(update(
                        suspended,
                        job("suspend: true, template: {spec: {restartPolicy: Never, containers: "
                                + "[{name: main, image: other}]}}")))
                .hasSize(1);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            active: 1, ready: 1 |
            active: -1 | status.active: Invalid value: -1: must be greater than or equal to 0
            ready: 1 | status.ready: Invalid value: 1: cannot set more ready pods than active
            failed: 1 | status.failed: Invalid value: 1: cannot decrease the failed counter
            `conditions: [{type: Failed, status: "True"}], startTime: "2026-01-01T00:00:00Z"` | status.conditions: Invalid value: cannot set Failed=True condition without the FailureTarget=true condition
            `completionTime: "2026-01-01T00:00:00Z"` | status.completionTime: Invalid value: "2026-01-01T00:00:00Z": cannot set completionTime when there is no Complete=True condition
            completedIndexes: "1" | status.completedIndexes: Invalid value: "1": cannot set non-empty completedIndexes when non-indexed completion mode
            `uncountedTerminatedPods: {succeeded: [a], failed: [a]}` | status.uncountedTerminatedPods.failed[0]: Duplicate value: "a"
            """)
    void checksTheStatusThatOtherControllersWrite(String next, String message) {
        ObjectNode before = job("completions: 2");
        merge(before, "status", "failed: 2");
        ObjectNode after = before.deepCopy();
        merge(after, "status", next);
        if (message == null) {
            assertThat(status(before, after)).isEmpty();
        } else {
            assertThat(status(before, after)).containsExactly(message);
        }
    }

    @Test
    void fillsInDefaults() {
        JsonNode spec = Manifests.defaulted(job("")).path("spec");
        assertThat(spec.path("completions").asInt()).isEqualTo(1);
        assertThat(spec.path("backoffLimit").asInt()).isEqualTo(6);
        assertThat(spec.path("podReplacementPolicy").asText()).isEqualTo("TerminatingOrFailed");
        assertThat(Manifests.defaulted(job("parallelism: 2")).path("spec").has("completions"))
                .isFalse();
        assertThat(Manifests.defaulted(job("")).at("/metadata/labels/app").asText())
                .isEqualTo("pi");
    }
}
