package dev.troupe.api.validation.apps;

import static dev.troupe.api.validation.Manifests.create;
import static dev.troupe.api.validation.Manifests.object;
import static dev.troupe.api.validation.Manifests.status;
import static dev.troupe.api.validation.Manifests.update;
import static dev.troupe.api.validation.Manifests.with;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.validation.Manifests;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StatefulSetValidationTest {
    private static final String CLAIM =
            "{metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}";

    private static ObjectNode set() {
        ObjectNode set = Manifests.deployment();
        return set.put("kind", "StatefulSet");
    }

    @Test
    void acceptsAPlainOneAndCompletesIt() {
        assertThat(create(set())).isEmpty();
        ObjectNode spec = (ObjectNode) Manifests.defaulted(set()).path("spec");
        spec.remove(List.of("selector", "template"));
        assertThat(spec).isEqualTo(object("""
                podManagementPolicy: OrderedReady
                updateStrategy: {type: RollingUpdate, rollingUpdate: {partition: 0}}
                persistentVolumeClaimRetentionPolicy: {whenDeleted: Retain, whenScaled: Retain}
                replicas: 1
                revisionHistoryLimit: 10
                """));
    }

    @Test
    void containersMayMountTheClaims() {
        ObjectNode set = with(set(), "/spec/volumeClaimTemplates", "[" + CLAIM + "]");
        assertThat(create(with(set, "/spec/template/spec/containers/0/volumeMounts", "[{name: data, mountPath: /d}]")))
                .isEmpty();
        assertThat(create(with(set, "/spec/template/spec/containers/0/volumeMounts", "[{name: logs, mountPath: /d}]")))
                .containsExactly("spec.template.spec.containers[0].volumeMounts[0].name: Not found: \"logs\"");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            /spec/podManagementPolicy | Random | spec.podManagementPolicy: Invalid value: "Random": must be 'OrderedReady' or 'Parallel'
            /spec/updateStrategy | {type: Never} | spec.updateStrategy: Invalid value: {"type":"Never"}: must be 'RollingUpdate' or 'OnDelete'
            /spec/updateStrategy | {type: OnDelete, rollingUpdate: {partition: 1}} | spec.updateStrategy.rollingUpdate: Invalid value: {"partition":1}: only allowed for updateStrategy 'RollingUpdate'
            /spec/updateStrategy | {rollingUpdate: {partition: -1}} | spec.updateStrategy.rollingUpdate.partition: Invalid value: -1: must be greater than or equal to 0
            /spec/persistentVolumeClaimRetentionPolicy | {whenScaled: Keep} | spec.persistentVolumeClaimRetentionPolicy.whenScaled: Unsupported value: "Keep": supported values: "Retain", "Delete"
            /spec/replicas | -1 | spec.replicas: Invalid value: -1: must be greater than or equal to 0
            /spec/ordinals | {start: -1} | spec.ordinals.start: Invalid value: -1: must be greater than or equal to 0
            /spec/selector | {} | spec.selector: Invalid value: {}: empty selector is invalid for statefulset
            /spec/template/spec/restartPolicy | Never | spec.template.spec.restartPolicy: Unsupported value: "Never": supported values: "Always"
            /spec/volumeClaimTemplates | [{metadata: {name: data}, spec: {accessModes: [Any], resources: {requests: {storage: 1}}}}] | spec.volumeClaimTemplates[0].spec.accessModes: Unsupported value: "Any": supported values: "ReadOnlyMany", "ReadWriteMany", "ReadWriteOnce", "ReadWriteOncePod"
            /spec/volumeClaimTemplates | [{metadata: {name: data}, spec: {accessModes: [ReadWriteOnce]}}] | spec.volumeClaimTemplates[0].spec.resources[storage]: Required value
            """)
    void refuses(String pointer, String value, String error) {
        assertThat(create(with(set(), pointer, value))).containsExactly(error);
    }

    @Test
    void aMissingSelectorSelectsNothing() {
        assertThat(create(with(set(), "/spec/selector", "null")))
                .satisfiesExactly(
                        first -> assertThat(first).isEqualTo("spec.selector: Required value"),
                        second -> assertThat(second).endsWith("`selector` does not match template `labels`"));
    }

    @Test
    void checksNamesThatBecomePartOfDnsNames() {
        assertThat(create(with(set(), "/metadata/name", "a.b")))
                .singleElement()
                .asString()
                .contains("metadata.name");
        assertThat(create(with(set(), "/spec/serviceName", "a.b")))
                .containsExactly("spec.serviceName: Invalid value: \"a.b\": must not contain dots");
    }

    @Test
    void onlySomeFieldsMayChange() {
        assertThat(update(set(), with(with(set(), "/spec/replicas", "5"), "/spec/minReadySeconds", "5")))
                .isEmpty();
        assertThat(update(set(), with(set(), "/spec/serviceName", "other")))
                .containsExactly("spec: Forbidden: updates to statefulset spec for fields other than 'replicas',"
                        + " 'ordinals', 'template', 'updateStrategy', 'revisionHistoryLimit',"
                        + " 'persistentVolumeClaimRetentionPolicy' and 'minReadySeconds' are forbidden");
    }

    @Test
    void itsStatusMustBeConsistent() {
        assertThat(status(set(), with(set(), "/status", "{replicas: 1, readyReplicas: 0, availableReplicas: 1}")))
                .containsExactly(
                        "status.availableReplicas: Invalid value: 1: cannot be greater than status.readyReplicas");
        assertThat(status(set(), with(set(), "/status", "{replicas: 1, updatedReplicas: 2}")))
                .containsExactly("status.updatedReplicas: Invalid value: 2: cannot be greater than status.replicas");
    }
}
