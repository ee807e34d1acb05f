package dev.troupe.api.validation.apps;

import static dev.troupe.api.validation.Manifests.create;
import static dev.troupe.api.validation.Manifests.object;
import static dev.troupe.api.validation.Manifests.with;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.validation.Manifests;
import org.junit.jupiter.api.Test;

class ReplicationControllerValidationTest {

    private static ObjectNode controller() {
        return object("""
                apiVersion: v1
                kind: ReplicationController
                metadata: {name: web, namespace: default}
                spec:
                  template:
                    metadata: {labels: {app: web}}
                    spec: {containers: [{name: main, image: nginx}]}
                """);
    }

    @Test
    void selectsByTheLabelsOfItsTemplate() {
        assertThat(create(controller())).isEmpty();
        ObjectNode complete = Manifests.defaulted(controller());
        assertThat(complete.at("/spec/selector")).isEqualTo(object("{app: web}"));
        assertThat(complete.at("/metadata/labels")).isEqualTo(object("{app: web}"));
        assertThat(complete.at("/spec/replicas").asInt()).isEqualTo(1);
    }

    @Test
    void refusesWhatCannotRun() {
        assertThat(create(with(controller(), "/spec/selector", "{app: api}")))
                .containsExactly("spec.template.metadata.labels: Invalid value: {\"app\":\"web\"}: `selector` does not"
                        + " match template `labels`");
        assertThat(create(with(controller(), "/spec/template", "null")))
                .containsExactly("spec.selector: Required value", "spec.template: Required value");
        assertThat(create(with(controller(), "/spec/template/spec/restartPolicy", "Never")))
                .containsExactly(
                        "spec.template.spec.restartPolicy: Unsupported value: \"Never\": supported values: \"Always\"");
    }
}
