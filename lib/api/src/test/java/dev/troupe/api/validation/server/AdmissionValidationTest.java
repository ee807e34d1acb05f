package dev.troupe.api.validation.server;

import static dev.troupe.api.validation.Manifests.create;
import static dev.troupe.api.validation.Manifests.defaulted;
import static dev.troupe.api.validation.Manifests.object;
import static dev.troupe.api.validation.Manifests.with;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Webhook configurations, admission policies and their bindings: defaults and errors. */
final class AdmissionValidationTest {

    static ObjectNode webhooks(String kind) {
        return object("""
            kind: %sWebhookConfiguration
            metadata: {name: hooks}
            webhooks:
            - name: a.example.com
              clientConfig: {service: {name: s, namespace: n}}
              sideEffects: None
              admissionReviewVersions: [v1]
              rules: [{operations: [CREATE], apiGroups: [''], apiVersions: [v1], resources: [pods]}]
            """.formatted(kind));
    }

    static ObjectNode policy(String kind, String rules) {
        return object("""
            kind: %sAdmissionPolicy
            metadata: {name: p.example.com}
            spec:
              matchConstraints:
                resourceRules: [{operations: [CREATE], apiGroups: [''], apiVersions: [v1], resources: [pods]}]
              %s
            """.formatted(kind, rules));
    }

    static ObjectNode binding(String kind, String more) {
        return object("""
            kind: %sAdmissionPolicyBinding
            metadata: {name: b}
            spec: {policyName: p.example.com, %s}
            """.formatted(kind, more));
    }

    @Test
    void webhooksHaveDefaults() {
        ObjectNode mutating = defaulted(webhooks("Mutating"));
        assertThat(create(mutating)).isEmpty();
        assertThat(mutating.at("/webhooks/0/clientConfig/service/port").asInt()).isEqualTo(443);
        assertThat(mutating.at("/webhooks/0/rules/0/scope").asText()).isEqualTo("*");
        assertThat(mutating.at("/webhooks/0/timeoutSeconds").asInt()).isEqualTo(10);
        assertThat(mutating.at("/webhooks/0/matchPolicy").asText()).isEqualTo("Equivalent");
        assertThat(mutating.at("/webhooks/0/failurePolicy").asText()).isEqualTo("Fail");
        assertThat(mutating.at("/webhooks/0/reinvocationPolicy").asText()).isEqualTo("Never");
        assertThat(mutating.at("/webhooks/0/objectSelector").isObject()).isTrue();
        ObjectNode validating = defaulted(webhooks("Validating"));
        assertThat(create(validating)).isEmpty();
        assertThat(validating.at("/webhooks/0").has("reinvocationPolicy")).isFalse();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "name | a.b | name: Invalid value: \"a.b\": should be a domain with at least three segments separated by dots",
                "sideEffects | Some | sideEffects: Unsupported value: \"Some\": supported values: \"None\", \"NoneOnDryRun\"",
                "timeoutSeconds | 31 | timeoutSeconds: Invalid value: 31: the timeout value must be between 1 and 30 seconds",
                "clientConfig | {} | clientConfig: Required value: exactly one of url or service is required",
                "clientConfig | {url: 'http://a/b'} | clientConfig.url: Invalid value: \"http\": 'https' is the only allowed URL"
                        + " scheme; desired format: https://host[/path]",
                "admissionReviewVersions | [v7] | admissionReviewVersions: Invalid value: [\"v7\"]: must include at least one of"
                        + " v1, v1beta1",
                "rules/0/operations | ['*', CREATE] | rules[0].operations: Invalid value: [\"*\",\"CREATE\"]: if '*' is present,"
                        + " must not specify other operations",
                "rules/0/resources | ['pods/*', pods/exec] | rules[0].resources[1]: Invalid value: \"pods/exec\": if 'pods/*' is"
                        + " present, must not specify pods/exec",
                "matchConditions | [{expression: 'true'}] | matchConditions[0].name: Required value",
            })
    void refusesWrongWebhooks(String field, String value, String error) {
        assertThat(create(with(webhooks("Validating"), "/webhooks/0/" + field, value)))
                .containsExactly("webhooks[0]." + error);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "validations | [] | spec.validations: Required value: validations or auditAnnotations must contain at least one"
                        + " item",
                "validations | [{expression: 'true', reason: Why}] | spec.validations[0].reason: Unsupported value: \"Why\":"
                        + " supported values: \"Forbidden\", \"Invalid\", \"RequestEntityTooLarge\"",
                "variables | [{name: for, expression: '1'}] | spec.variables[0].name: Invalid value: \"for\": must be a valid CEL"
                        + " identifier",
                "paramKind | {apiVersion: a/b/c, kind: X} | spec.paramKind.apiVersion: Invalid value: \"a/b/c\": unexpected"
                        + " GroupVersion string: a/b/c",
                "matchConstraints | {} | spec.matchConstraints.resourceRules: Required value",
            })
    void refusesWrongPolicies(String field, String value, String error) {
        ObjectNode policy = policy("Validating", "validations: [{expression: 'true'}]");
        assertThat(create(policy)).isEmpty();
        assertThat(create(with(policy, "/spec/" + field, value))).contains(error);
    }

    @Test
    void mutationsHaveATypeAndNoDeletions() {
        String mutation = "mutations: [{patchType: JSONPatch, jsonPatch: {expression: '[]'}}]";
        ObjectNode policy = policy("Mutating", mutation + "\n  reinvocationPolicy: Never");
        assertThat(create(policy)).isEmpty();
        assertThat(create(with(policy.deepCopy(), "/spec/matchConstraints/resourceRules/0/operations", "[DELETE]")))
                .containsExactly("spec.matchConstraints.resourceRules.operations: Unsupported value: \"DELETE\":"
                        + " supported values: \"*\", \"CONNECT\", \"CREATE\", \"UPDATE\"");
        assertThat(create(with(policy, "/spec/mutations/0/patchType", "ApplyConfiguration")))
                .containsExactly(
                        "spec.mutations[0].applyConfiguration: Required value: must be specified when patchType is"
                                + " ApplyConfiguration",
                        "spec.mutations[0].jsonPatch: Invalid value: \"{jsonPatch}\": must not be specified when"
                                + " patchType is ApplyConfiguration");
        assertThat(create(policy("Mutating", mutation))).containsExactly("spec.reinvocationPolicy: Required value");
    }

    @Test
    void bindingsSayWhatToDo() {
        assertThat(create(binding("Validating", "validationActions: [Deny]"))).isEmpty();
        assertThat(create(binding("Validating", "validationActions: []")))
                .containsExactly("spec.validationActions: Required value: at least one validation action is required");
        assertThat(create(binding("Validating", "validationActions: [Deny, Deny]")))
                .containsExactly("spec.validationActions[1]: Duplicate value: \"Deny\"");
        assertThat(create(binding("Mutating", "paramRef: {name: a, selector: {}}")))
                .containsExactly(
                        "spec.paramRef.name: Forbidden: name and selector are mutually exclusive",
                        "spec.paramRef.selector: Forbidden: name and selector are mutually exclusive",
                        "spec.paramRef.parameterNotFoundAction: Required value");
    }
}
