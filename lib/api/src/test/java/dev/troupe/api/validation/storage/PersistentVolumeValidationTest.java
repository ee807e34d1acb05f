package dev.troupe.api.validation.storage;

import static dev.troupe.api.validation.Manifests.create;
import static dev.troupe.api.validation.Manifests.object;
import static dev.troupe.api.validation.Manifests.update;
import static dev.troupe.api.validation.Manifests.with;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.OldAnnotations;
import java.util.List;
import org.junit.jupiter.api.Test;

/** PersistentVolumes and their claims. */
final class PersistentVolumeValidationTest {
    private static final String CLAIM_IMMUTABLE = "spec: Forbidden: spec is immutable after creation except"
            + " resources.requests and volumeAttributesClassName for bound claims";

    private static ObjectNode volume(String spec) {
        return object("{apiVersion: v1, kind: PersistentVolume, metadata: {name: a}, spec: {" + spec + "}}");
    }

    private static ObjectNode claim(String phase, String spec) {
        return object(
                "{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: a, namespace: b}, status: {phase: "
                        + phase + ", capacity: {storage: 2Gi}}, spec: {accessModes: [ReadWriteOnce], " + spec + "}}");
    }

    private static String request(String size) {
        return "resources: {requests: {storage: " + size + "}}";
    }

    @Test
    void anAttributesClassCanBeChangedButNotRemoved() {
        String size = "resources: {requests: {storage: 2Gi}}";
        ObjectNode gold = claim("Bound, currentVolumeAttributesClassName: a", size + ", volumeAttributesClassName: a");
        assertThat(update(gold, claim("Bound", size + ", volumeAttributesClassName: b")))
                .isEmpty();
        assertThat(update(gold, claim("Bound", size)))
                .containsExactly("spec.volumeAttributesClassName: Forbidden: update to nil is forbidden when"
                        + " status.currentVolumeAttributesClassName is not nil");
        String base = "capacity: {storage: 1Gi}, accessModes: [ReadWriteOnce], ";
        String csi = base + "csi: {driver: d.example.com, volumeHandle: h}";
        assertThat(update(volume(csi), volume(csi + ", volumeAttributesClassName: a")))
                .isEmpty();
        assertThat(update(volume(csi + ", volumeAttributesClassName: a"), volume(csi)))
                .containsExactly(
                        "spec.volumeAttributesClassName: Forbidden: update from non-nil value to nil is forbidden");
        assertThat(create(volume(base + "hostPath: {path: /a}, volumeAttributesClassName: a")))
                .containsExactly("spec.csi: Required value: has to be specified when using volumeAttributesClassName");
    }

    @Test
    void aVolumeNeedsSizeModesAndOneSource() {
        String fine = "capacity: {storage: 1Gi}, accessModes: [ReadWriteOnce], ";
        assertThat(create(volume(fine + "hostPath: {path: /a}"))).isEmpty();
        assertThat(create(volume(fine + "nfs: {path: /a, server: b}"))).isEmpty();
        assertThat(create(volume("")))
                .containsExactly(
                        "spec.accessModes: Required value",
                        "spec.capacity: Required value",
                        "spec.capacity: Unsupported value: null: supported values: \"storage\"",
                        "spec: Required value: must specify a volume type");
        assertThat(create(volume(fine + "hostPath: {path: /a}, nfs: {path: /a, server: b}")))
                .containsExactly("spec.nfs: Forbidden: may not specify more than 1 volume type");
        assertThat(create(volume(fine + "local: {path: /a}")))
                .containsExactly("spec.nodeAffinity: Required value: Local volume requires node affinity");
        assertThat(create(volume(fine + "persistentVolumeReclaimPolicy: Recycle, hostPath: {path: /}")))
                .containsExactly("spec.persistentVolumeReclaimPolicy: Forbidden: may not be 'recycle' for a hostPath"
                        + " mount of '/'");
        assertThat(create(volume("capacity: {storage: -1}, accessModes: [Any], hostPath: {path: /a/../b}")))
                .hasSize(3);
    }

    @Test
    void aVolumeKeepsItsSource() {
        ObjectNode volume = volume("capacity: {storage: 1Gi}, accessModes: [ReadWriteOnce], hostPath: {path: /a}");
        assertThat(update(volume, with(volume.deepCopy(), "/spec/capacity/storage", "2Gi")))
                .isEmpty();
        assertThat(update(volume, with(volume.deepCopy(), "/spec/hostPath/path", "/b")))
                .containsExactly(
                        "spec.persistentvolumesource: Forbidden: spec.persistentvolumesource is immutable after"
                                + " creation");
    }

    @Test
    void aClaimChangesOnlyWhenItIsBound() {
        ObjectNode pending = claim("Pending", request("1Gi"));
        assertThat(create(pending)).isEmpty();
        assertThat(update(pending, with(pending.deepCopy(), "/spec/volumeName", "v")))
                .isEmpty();
        assertThat(update(pending, with(pending.deepCopy(), "/spec/storageClassName", "fast")))
                .isEmpty();
        for (ObjectNode changed : List.of(
                with(pending.deepCopy(), "/spec/resources/requests/storage", "2Gi"),
                with(pending.deepCopy(), "/spec/accessModes", "[ReadWriteMany]"))) {
            assertThat(update(pending, changed)).containsExactly(CLAIM_IMMUTABLE);
        }
        ObjectNode bound = claim("Bound", "volumeName: v, storageClassName: fast, " + request("2Gi"));
        assertThat(update(bound, with(bound.deepCopy(), "/spec/resources/requests/storage", "3Gi")))
                .isEmpty();
        assertThat(update(bound, with(bound.deepCopy(), "/spec/resources/requests/storage", "1Gi")))
                .containsExactly(
                        "spec.resources.requests.storage: Forbidden: field can not be less than status.capacity");
        assertThat(update(bound, with(bound.deepCopy(), "/spec/volumeName", "w")))
                .containsExactly(CLAIM_IMMUTABLE);
        assertThat(update(bound, with(bound.deepCopy(), "/spec/storageClassName", "slow")))
                .containsExactly(CLAIM_IMMUTABLE);
    }

    @Test
    void bothDataSourcesAreTheSame() {
        String sources = request("1Gi") + ", dataSource: {kind: PersistentVolumeClaim, name: a}, dataSourceRef: {kind:"
                + " PersistentVolumeClaim, name: %s}";
        assertThat(create(claim("Pending", sources.formatted("a")))).isEmpty();
        assertThat(create(claim("Pending", sources.formatted("b"))))
                .containsExactly("spec: Invalid value: \"dataSource\": must match dataSourceRef");
    }

    @Test
    void theClassInTheAnnotationMayOnlyMoveToTheField() {
        ObjectNode old = annotated(claim("Pending", request("1Gi")), "storage-class", "a");
        assertThat(update(old, claim("Pending", request("1Gi") + ", storageClassName: a")))
                .isEmpty();
        assertThat(update(old, annotated(old.deepCopy(), "storage-class", "b")))
                .containsExactly("metadata.annotations.volume.beta.kubernetes.io/storage-class: Invalid value: \"b\":"
                        + " field is immutable");
        assertThat(update(old, with(old.deepCopy(), "/spec/storageClassName", "b")))
                .containsExactly(CLAIM_IMMUTABLE);
    }

    @Test
    void onlySomeTypesHaveMountOptionsInTheAnnotation() {
        String fine = "capacity: {storage: 1Gi}, accessModes: [ReadWriteOnce], ";
        ObjectNode export = annotated(volume(fine + "nfs: {path: /a, server: b}"), "mount-options", "hard,vers=4");
        assertThat(create(export)).isEmpty();
        assertThat(OldAnnotations.mountOptions(export)).containsExactly("hard", "vers=4");
        assertThat(create(annotated(volume(fine + "hostPath: {path: /a}"), "mount-options", "ro")))
                .containsExactly("metadata.annotations.volume.beta.kubernetes.io/mount-options: Forbidden: may not"
                        + " specify mount options for this volume type");
    }

    @Test
    void aVolumeThatHasTheAnnotationAlreadyCanBeChanged() {
        ObjectNode plain = volume("capacity: {storage: 1Gi}, accessModes: [ReadWriteOnce], hostPath: {path: /a}");
        ObjectNode stored = annotated(plain.deepCopy(), "mount-options", "ro");
        assertThat(update(stored, with(stored.deepCopy(), "/spec/capacity/storage", "2Gi")))
                .isEmpty();
        assertThat(update(plain, stored)).hasSize(1);
    }

    private static ObjectNode annotated(ObjectNode object, String name, String value) {
        object.withObject("/metadata/annotations").put("volume.beta.kubernetes.io/" + name, value);
        return object;
    }
}
