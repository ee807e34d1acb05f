package dev.troupe.api.validation.storage;

import static dev.troupe.api.validation.Manifests.create;
import static dev.troupe.api.validation.Manifests.defaulted;
import static dev.troupe.api.validation.Manifests.object;
import static dev.troupe.api.validation.Manifests.status;
import static dev.troupe.api.validation.Manifests.update;
import static dev.troupe.api.validation.Manifests.with;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import org.junit.jupiter.api.Test;

/** The kinds of storage.k8s.io, and ControllerRevision. */
public class StorageValidationTest {

    public static ObjectNode storageClass() {
        return object("""
            kind: StorageClass
            metadata: {name: fast}
            provisioner: disk.example.com
            parameters: {type: ssd}
            """);
    }

    public static ObjectNode driver() {
        return object("{kind: CSIDriver, metadata: {name: disk.example.com}, spec: {}}");
    }

    public static ObjectNode node() {
        return object("""
            kind: CSINode
            metadata: {name: node-1}
            spec: {drivers: [{name: disk.example.com, nodeID: n1, topologyKeys: [zone]}]}
            """);
    }

    public static ObjectNode attachment() {
        return object("""
            kind: VolumeAttachment
            metadata: {name: a}
            spec: {attacher: disk.example.com, nodeName: node-1, source: {persistentVolumeName: pv}}
            """);
    }

    @Test
    void storageClassesGetPolicyAndMode() {
        ObjectNode storageClass = defaulted(storageClass());
        assertThat(create(storageClass)).isEmpty();
        assertThat(storageClass.path("reclaimPolicy").asText()).isEqualTo("Delete");
        assertThat(storageClass.path("volumeBindingMode").asText()).isEqualTo("Immediate");
    }

    @Test
    void refusesBadStorageClasses() {
        assertThat(create(object("""
            kind: StorageClass
            metadata: {name: fast}
            reclaimPolicy: Recycle
            volumeBindingMode: Later
            allowedTopologies: [{matchLabelExpressions: [{key: zone, values: []}]}]
            """)))
                .containsExactly(
                        "provisioner: Required value",
                        "reclaimPolicy: Unsupported value: \"Recycle\": supported values: \"Delete\", \"Retain\"",
                        "volumeBindingMode: Unsupported value: \"Later\": supported values: \"Immediate\","
                                + " \"WaitForFirstConsumer\"",
                        "allowedTopologies[0].matchLabelExpressions[0].values: Required value");
        assertThat(update(storageClass(), with(storageClass(), "/parameters/type", "hdd")))
                .containsExactly("parameters: Invalid value: {\"type\":\"hdd\"}: field is immutable");
        assertThat(update(storageClass(), with(storageClass(), "/allowVolumeExpansion", "true")))
                .isEmpty();
    }

    @Test
    void attributesNeedParametersThatStay() {
        ObjectNode attributes = object("{kind: VolumeAttributesClass, metadata: {name: a}, driverName: d.example.com}");
        assertThat(create(attributes))
                .containsExactly("parameters: Required value: must contain at least one key/value pair");
        with(attributes, "/parameters", "{iops: '100'}");
        assertThat(create(attributes)).isEmpty();
        assertThat(update(attributes, with(attributes.deepCopy(), "/parameters/iops", "'200'")))
                .containsExactly("parameters: Forbidden: updates to parameters are forbidden.");
    }

    @Test
    void driversAreDefaultedAndKeepWhatTheyAre() {
        ObjectNode driver = defaulted(driver());
        assertThat(driver.path("spec").toString())
                .isEqualTo("{\"attachRequired\":true,\"podInfoOnMount\":false,\"storageCapacity\":false,"
                        + "\"requiresRepublish\":false,\"seLinuxMount\":false,"
                        + "\"fsGroupPolicy\":\"ReadWriteOnceWithFSType\",\"volumeLifecycleModes\":[\"Persistent\"]}");
        assertThat(create(driver)).isEmpty();
        assertThat(update(driver, with(driver(), "/spec/attachRequired", "false")))
                .containsExactly("spec.attachedRequired: Invalid value: false: field is immutable");
        assertThat(create(
                        with(driver(), "/spec/tokenRequests", "[{audience: a, expirationSeconds: 5}, {audience: a}]")))
                .containsExactly(
                        "spec.tokenRequests[0].expirationSeconds: Invalid value: 5: may not specify a duration less"
                                + " than 10 minutes",
                        "spec.tokenRequests[1].audience: Duplicate value: \"a\"");
    }

    @Test
    void driversOfNodesChangeOnlyTheirLimits() {
        assertThat(create(node())).isEmpty();
        assertThat(update(node(), with(node(), "/spec/drivers/0/allocatable", "{count: 8}")))
                .isEmpty();
        assertThat(update(node(), with(node(), "/spec/drivers/0/nodeID", "n2")))
                .singleElement()
                .asString()
                .startsWith("spec.drivers: Invalid value: ")
                .endsWith(": field is immutable");
        assertThat(create(with(node(), "/spec/drivers/-", "{name: disk.example.com}")))
                .containsExactly(
                        "spec.drivers[1].nodeID: Required value",
                        "spec.drivers[1].name: Duplicate value: \"disk.example.com\"");
    }

    @Test
    void capacitiesAreForOneClassAndPlace() {
        ObjectNode capacity = object("""
            kind: CSIStorageCapacity
            metadata: {name: a, namespace: default}
            storageClassName: fast
            nodeTopology: {matchLabels: {zone: a}}
            capacity: 10Gi
            """);
        assertThat(create(capacity)).isEmpty();
        assertThat(update(capacity, with(capacity.deepCopy(), "/capacity", "5Gi")))
                .isEmpty();
        assertThat(update(capacity, with(capacity.deepCopy(), "/storageClassName", "slow")))
                .containsExactly("storageClassName: Invalid value: \"slow\": field is immutable");
        assertThat(create(with(capacity.deepCopy(), "/capacity", "'-1'")))
                .containsExactly("capacity: Invalid value: \"-1\": must be greater than or equal to 0");
    }

    @Test
    void attachmentsNameOneVolume() {
        assertThat(create(attachment())).isEmpty();
        assertThat(create(with(attachment(), "/spec/source", "{}")))
                .containsExactly("spec.source: Required value: must specify exactly one of inlineVolumeSpec and"
                        + " persistentVolumeName");
        assertThat(update(attachment(), with(attachment(), "/spec/nodeName", "node-2")))
                .singleElement()
                .asString()
                .endsWith("field is immutable");
        assertThat(status(
                        attachment(), with(attachment(), "/status", "{attached: false, attachError: {errorCode: -1}}")))
                .containsExactly("status.attachError.errorCode: Invalid value: -1: must be between 0 and 2147483647,"
                        + " inclusive");
    }

    @Test
    void revisionsKeepTheirData() {
        ObjectNode revision = object(
                "{kind: ControllerRevision, metadata: {name: a, namespace: default}, revision: 1, data: {a: b}}");
        assertThat(create(revision)).isEmpty();
        assertThat(create(with(revision.deepCopy(), "/data", "[1]")))
                .containsExactly("data: Required value: data must be a valid JSON object");
        assertThat(update(revision, with(revision.deepCopy(), "/data/a", "c")))
                .containsExactly("data: Invalid value: {\"a\":\"c\"}: field is immutable");
        assertThat(update(revision, with(revision.deepCopy(), "/revision", "2")))
                .isEmpty();
    }
}
