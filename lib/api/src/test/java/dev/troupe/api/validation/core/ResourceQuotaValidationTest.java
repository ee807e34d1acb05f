package dev.troupe.api.validation.core;

import static dev.troupe.api.validation.Manifests.create;
import static dev.troupe.api.validation.Manifests.object;
import static dev.troupe.api.validation.Manifests.status;
import static dev.troupe.api.validation.Manifests.update;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class ResourceQuotaValidationTest {

    private static ObjectNode quota(String spec) {
        return object("{apiVersion: v1, kind: ResourceQuota, metadata: {name: a, namespace: b}, spec: {" + spec + "}}");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "pods",
                "requests.cpu",
                "limits.ephemeral-storage",
                "hugepages-2Mi",
                "requests.hugepages-2Mi",
                "requests.example.com/gpu",
                "count/deployments.apps",
                "services.nodeports",
                "gold.storageclass.storage.k8s.io/requests.storage"
            })
    void acceptsDocumentedResources(String resource) {
        assertThat(create(quota("hard: {" + resource + ": '1'}"))).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            storage: '1' | spec.hard[storage]: Invalid value: "storage": must be a standard resource for quota
            pods: 500m   | spec.hard[pods]: Invalid value: "500m": must be an integer
            cpu: '-1'    | spec.hard[cpu]: Invalid value: "-1": must be greater than or equal to 0
            """)
    void refusesOthers(String hard, String error) {
        assertThat(create(quota("hard: {" + hard + "}"))).containsExactly(error);
    }

    @Test
    void scopesFitTheResources() {
        assertThat(create(quota("hard: {pods: '1'}, scopes: [BestEffort]"))).isEmpty();
        assertThat(create(quota("hard: {cpu: '1'}, scopes: [BestEffort]")))
                .containsExactly("spec.scopes: Invalid value: [\"BestEffort\"]: unsupported scope applied to resource");
        assertThat(create(quota("hard: {pods: '1'}, scopes: [BestEffort, NotBestEffort]")))
                .containsExactly("spec.scopes: Invalid value: [\"BestEffort\",\"NotBestEffort\"]: conflicting scopes");
        assertThat(create(quota("hard: {pods: '1'}, scopes: [Big]")))
                .containsExactly("spec.scopes: Invalid value: [\"Big\"]: unsupported scope");
        assertThat(update(quota("scopes: [BestEffort]"), quota("scopes: [Terminating]")))
                .containsExactly("spec.scopes: Invalid value: [\"Terminating\"]: field is immutable");
    }

    private static String selector(String scope, String operator, String values) {
        return "hard: {pods: '1'}, scopeSelector: {matchExpressions: [{scopeName: " + scope + ", operator: " + operator
                + ", values: [" + values + "]}]}";
    }

    @Test
    void selectorsHaveValuesWhereTheyNeedThem() {
        String path = "spec.scopeSelector.matchExpressions.";
        assertThat(create(quota(selector("PriorityClass", "In", "high")))).isEmpty();
        assertThat(create(quota(selector("PriorityClass", "In", ""))))
                .containsExactly(path + "values: Required value: must be at least one value when `operator` is 'In' or"
                        + " 'NotIn' for scope selector");
        assertThat(create(quota(selector("Terminating", "Exists", "a"))))
                .containsExactly(path + "values: Invalid value: [\"a\"]: must be no value when `operator` is 'Exist' or"
                        + " 'DoesNotExist' for scope selector");
        assertThat(create(quota(selector("PriorityClass", "Is", ""))))
                .containsExactly(path + "operator: Invalid value: \"Is\": not a valid selector operator");
    }

    @Test
    void checksTheStatus() {
        ObjectNode next = quota("");
        next.putObject("status").putObject("used").put("pods", "-1");
        assertThat(status(quota(""), next))
                .containsExactly("status.used[pods]: Invalid value: \"-1\": must be greater than or equal to 0");
    }
}
