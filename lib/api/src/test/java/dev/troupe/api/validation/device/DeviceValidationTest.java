package dev.troupe.api.validation.device;

import static dev.troupe.api.validation.Manifests.create;
import static dev.troupe.api.validation.Manifests.defaulted;
import static dev.troupe.api.validation.Manifests.object;
import static dev.troupe.api.validation.Manifests.status;
import static dev.troupe.api.validation.Manifests.update;
import static dev.troupe.api.validation.Manifests.with;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import org.junit.jupiter.api.Test;

/** The kinds of resource.k8s.io. */
public class DeviceValidationTest {
    private static final String REQUEST = "/spec/devices/requests/0";

    public static ObjectNode claim() {
        return object("""
            kind: ResourceClaim
            metadata: {name: gpu, namespace: default}
            spec: {devices: {requests: [{name: gpu, exactly: {deviceClassName: gpu.example.com}}]}}
            """);
    }

    public static ObjectNode slice() {
        return object("""
            kind: ResourceSlice
            metadata: {name: a}
            spec:
              driver: gpu.example.com
              nodeName: node-1
              pool: {name: node-1, resourceSliceCount: 1}
              devices:
              - name: gpu-0
                attributes: {model: {string: a100}, driver.example.com/version: {version: 1.2.3}}
                capacity: {memory: {value: 40Gi}}
            """);
    }

    @Test
    void aRequestIsForOneDevice() {
        ObjectNode claim = defaulted(claim());
        assertThat(create(claim)).isEmpty();
        assertThat(claim.at(REQUEST + "/exactly").toString())
                .isEqualTo("{\"deviceClassName\":\"gpu.example.com\",\"allocationMode\":\"ExactCount\",\"count\":1}");
        assertThat(update(claim, with(claim.deepCopy(), REQUEST + "/exactly/count", "2")))
                .singleElement()
                .asString()
                .startsWith("spec: Invalid value: ")
                .endsWith(": field is immutable");
    }

    @Test
    void refusesBadClaims() {
        assertThat(create(with(claim(), REQUEST, "{name: gpu}")))
                .containsExactly(
                        "spec.devices.requests[0]: Required value: exactly one of `exactly` or `firstAvailable` is"
                                + " required");
        assertThat(create(with(claim(), REQUEST + "/exactly", "{allocationMode: All, count: 2, selectors: [{}]}")))
                .containsExactly(
                        "spec.devices.requests[0].exactly.deviceClassName: Required value",
                        "spec.devices.requests[0].exactly.selectors[0].cel: Required value",
                        "spec.devices.requests[0].exactly.count: Invalid value: 2: must not be specified when"
                                + " allocationMode is 'All'");
        assertThat(create(with(
                        claim(), "/spec/devices/constraints", "[{requests: [nic], matchAttribute: example.com/numa}]")))
                .containsExactly(
                        "spec.devices.constraints[0].requests[0]: Invalid value: \"nic\": must be the name of a"
                                + " request in the claim or the name of a request and a subrequest separated by '/'");
        assertThat(create(with(claim(), "/spec/devices/config", "[{opaque: {driver: a.example.com}}]")))
                .containsExactly("spec.devices.config[0].opaque.parameters: Required value");
    }

    @Test
    void devicesAreReservedOnceTheyAreAllocated() {
        ObjectNode reserved = with(claim(), "/status", "{reservedFor: [{resource: pods, name: a, uid: u}]}");
        assertThat(status(claim(), reserved))
                .containsExactly("status.reservedFor: Forbidden: may not be specified when `allocated` is not set");
        with(
                reserved,
                "/status/allocation",
                "{devices: {results: [{request: gpu, driver: gpu.example.com, pool: node-1, device: gpu-0}]}}");
        assertThat(status(claim(), reserved)).isEmpty();
        ObjectNode other = with(reserved.deepCopy(), "/status/allocation/devices/results/0/device", "gpu-1");
        assertThat(status(reserved, other))
                .singleElement()
                .asString()
                .startsWith("status.allocation: Invalid value: ")
                .endsWith(": field is immutable");
        assertThat(status(claim(), with(other, "/status/allocation/devices/results/0/request", "nic")))
                .hasSize(1);
    }

    @Test
    void templatesCarryLabelsAndAnnotationsOnly() {
        ObjectNode template = object("""
            kind: ResourceClaimTemplate
            metadata: {name: gpu, namespace: default}
            spec:
              metadata: {labels: {a: b}, name: fixed}
              spec: {devices: {requests: [{name: gpu, exactly: {deviceClassName: gpu.example.com}}]}}
            """);
        assertThat(create(template)).containsExactly("spec.metadata.name: Forbidden: cannot be set");
    }

    @Test
    void classesMayStandForExtendedResources() {
        ObjectNode deviceClass =
                object("{kind: DeviceClass, metadata: {name: gpu}, spec: {extendedResourceName: example.com/gpu}}");
        assertThat(create(deviceClass)).isEmpty();
        assertThat(create(with(deviceClass, "/spec/extendedResourceName", "cpu")))
                .containsExactly(
                        "spec.extendedResourceName: Invalid value: \"cpu\": must be a valid extended resource name");
    }

    @Test
    void slicesAreOfOnePlace() {
        assertThat(create(slice())).isEmpty();
        assertThat(create(with(slice(), "/spec/allNodes", "true")))
                .containsExactly(
                        "spec: Invalid value: \"{`nodeName`, `allNodes`}\": exactly one of `nodeName`, `nodeSelector`,"
                                + " `allNodes`, `perDeviceNodeSelection` is required, but multiple fields are set");
        assertThat(update(slice(), with(slice(), "/spec/nodeName", "node-2")))
                .containsExactly("spec.nodeName: Invalid value: \"node-2\": field is immutable");
    }

    @Test
    void refusesBadDevices() {
        assertThat(create(
                        with(slice(), "/spec/devices/0/attributes", "{model: {string: a, int: 1}, v: {version: '1'}}")))
                .containsExactly(
                        "spec.devices[0].attributes[model]: Invalid value: {\"string\":\"a\",\"int\":1}: exactly one"
                                + " value must be specified",
                        "spec.devices[0].attributes[v].version: Invalid value: \"1\": must be a string compatible with"
                                + " semver.org spec 2.0.0");
        assertThat(create(with(slice(), "/spec/devices/-", "{name: gpu-0, taints: [{key: a}]}")))
                .containsExactly(
                        "spec.devices[1].taints[0].effect: Required value",
                        "spec.devices[1]: Duplicate value: \"gpu-0\"");
        ObjectNode shared = with(slice(), "/spec/devices/0/allowMultipleAllocations", "true");
        with(
                shared,
                "/spec/devices/0/capacity/memory/requestPolicy",
                "{default: 3Gi, validRange: {min: 1Gi, max: 50Gi, step: 4Gi}}");
        assertThat(create(shared))
                .contains(
                        "spec.devices[0].capacity[memory].requestPolicy.validRange.max: Invalid value: \"50Gi\": max is"
                                + " larger than capacity value: 40Gi",
                        "spec.devices[0].capacity[memory].requestPolicy.validRange.step: Invalid value: \"3Gi\": value"
                                + " is not a multiple of a given step (4Gi) from (1Gi)");
    }

    @Test
    void refusesAStepThatCannotBeCountedUnlessTheSliceHasIt() {
        ObjectNode shared = with(slice(), "/spec/devices/0/allowMultipleAllocations", "true");
        with(
                shared,
                "/spec/devices/0/capacity/memory/requestPolicy",
                "{default: '1', validRange: {min: '-1', step: '0'}}");
        String range = "spec.devices[0].capacity[memory].requestPolicy.validRange.";
        assertThat(create(shared))
                .containsExactly(
                        range + "min: Invalid value: \"-1\": must be greater than or equal to 0",
                        range + "step: Invalid value: \"0\": must be greater than zero");
        assertThat(update(shared, shared.deepCopy())).isEmpty();
    }
}
