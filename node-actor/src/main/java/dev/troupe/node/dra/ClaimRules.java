package dev.troupe.node.dra;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.Json;
import dev.troupe.node.dra.proto.Device;
import dev.troupe.node.dra.proto.NodePrepareResourceResponse;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodExtendedResourceClaimStatus;
import io.fabric8.kubernetes.api.model.PodResourceClaim;
import io.fabric8.kubernetes.api.model.PodResourceClaimStatus;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Which claims a pod may use, and which of their devices a container gets. Pure; a refusal is an IOException. */
final class ClaimRules {
    /** {@code vendor/class=name}, as the Container Device Interface defines it. */
    private static final Pattern CDI_NAME = Pattern.compile("[\\w.-]{1,253}/[\\w.-]{1,253}=[\\w.:-]{1,512}");

    private static final int LONGEST_NAME = 253;

    private ClaimRules() {}

    /**
     * A container's use of a claim.
     *
     * @param request empty for all
     * @param statusName that of the entry in {@code allocatedResourcesStatus}; empty for none
     */
    record Use(String claim, String request, String statusName) {}

    static boolean hasClaims(Pod pod) {
        return !pod.getSpec().getResourceClaims().isEmpty() || extended(pod) != null;
    }

    private static @Nullable PodExtendedResourceClaimStatus extended(Pod pod) {
        return pod.getStatus() == null ? null : pod.getStatus().getExtendedResourceClaimStatus();
    }

    /** The names of the pod's ResourceClaims, each with whether it was created for this pod. */
    static Map<String, Boolean> claims(Pod pod) throws IOException {
        Map<String, Boolean> claims = new LinkedHashMap<>();
        for (PodResourceClaim entry : pod.getSpec().getResourceClaims()) {
            boolean isGenerated = entry.getResourceClaimName() == null;
            if (isGenerated && status(pod, entry).isEmpty()) {
                throw new IOException("pod \"" + path(pod) + "\": ResourceClaim not created yet");
            }
            name(pod, entry).ifPresent(name -> claims.merge(name, isGenerated, Boolean::logicalOr));
        }
        PodExtendedResourceClaimStatus extended = extended(pod);
        if (extended != null) {
            claims.putIfAbsent(extended.getResourceClaimName(), false);
        }
        return claims;
    }

    /** Empty also if the pod's status says that the entry needs no claim. */
    private static Optional<String> name(Pod pod, PodResourceClaim entry) {
        return Optional.ofNullable(entry.getResourceClaimName())
                .or(() -> status(pod, entry).map(PodResourceClaimStatus::getResourceClaimName));
    }

    private static Optional<PodResourceClaimStatus> status(Pod pod, PodResourceClaim entry) {
        return pod.getStatus() == null
                ? Optional.empty()
                : pod.getStatus().getResourceClaimStatuses().stream()
                        .filter(status -> status.getName().equals(entry.getName()))
                        .findFirst();
    }

    static List<Use> uses(Pod pod, Container container) {
        List<Use> uses = new ArrayList<>();
        if (container.getResources() != null) {
            container.getResources().getClaims().forEach(use -> {
                String request = use.getRequest() == null ? "" : use.getRequest();
                String statusName = "claim:" + use.getName() + (request.isEmpty() ? "" : "/" + request);
                pod.getSpec().getResourceClaims().stream()
                        .filter(entry -> entry.getName().equals(use.getName()))
                        .flatMap(entry -> name(pod, entry).stream())
                        .forEach(claim -> uses.add(new Use(claim, request, statusName)));
            });
        }
        PodExtendedResourceClaimStatus extended = extended(pod);
        if (extended != null) {
            extended.getRequestMappings().stream()
                    .filter(mapping -> mapping.getContainerName().equals(container.getName()))
                    .forEach(mapping ->
                            uses.add(new Use(extended.getResourceClaimName(), mapping.getRequestName(), "")));
        }
        return uses;
    }

    /** The claim as this node would hold it, if it is allocated and reserved for the pod. */
    static HeldClaim granted(Pod pod, JsonNode claim, boolean isGenerated) throws IOException {
        JsonNode metadata = claim.path("metadata");
        String namespace = pod.getMetadata().getNamespace();
        String name = Json.text(metadata, "name");
        String uid = Json.text(metadata, "uid");
        String podUid = pod.getMetadata().getUid();
        if (isGenerated && !hasUid(metadata.path("ownerReferences"), podUid)) {
            throw new IOException("ResourceClaim %s/%s was not created for Pod %s (Pod is not owner)"
                    .formatted(namespace, name, path(pod)));
        }
        if (!hasUid(claim.at("/status/reservedFor"), podUid)) {
            throw new IOException("pod %s (%s) is not allowed to use ResourceClaim %s (%s)"
                    .formatted(pod.getMetadata().getName(), podUid, name, uid));
        }
        if (!claim.at("/status/allocation").isObject()) {
            throw new IOException("ResourceClaim " + name + ": not allocated");
        }
        List<HeldClaim.Allocated> devices = claim.at("/status/allocation/devices/results")
                .valueStream()
                .map(result -> new HeldClaim.Allocated(
                        Json.text(result, "driver"),
                        Json.text(result, "pool"),
                        Json.text(result, "device"),
                        Json.text(result, "shareID"),
                        result.path("adminAccess").asBoolean()))
                .toList();
        return new HeldClaim(namespace, name, uid, devices, Set.of(), List.of(), Set.of());
    }

    private static boolean hasUid(JsonNode references, String uid) {
        return references
                .valueStream()
                .anyMatch(reference -> Json.text(reference, "uid").equals(uid));
    }

    /** After a forced deletion the API gives a pod's devices away while the pod may still be running. */
    static void checkConflicts(HeldClaim wanted, Collection<HeldClaim> held) throws IOException {
        for (HeldClaim other : held) {
            if (other.uid().equals(wanted.uid())) {
                if (!other.allocated().equals(wanted.allocated())) {
                    throw new IOException(
                            "ResourceClaim " + wanted.name()
                                    + " is still prepared with the devices of an earlier allocation (previous pod force-deleted?!)");
                }
            } else if (other.namespace().equals(wanted.namespace())
                    && other.name().equals(wanted.name())) {
                throw new IOException(
                        "old ResourceClaim with same name %s and different UID %s still exists (previous pod force-deleted?!)"
                                .formatted(other.name(), other.uid()));
            }
        }
        for (HeldClaim.Allocated device : wanted.allocated()) {
            for (HeldClaim other : held) {
                if (!other.uid().equals(wanted.uid())
                        && other.allocated().stream().anyMatch(device::excludes)) {
                    // The other claim may be in a namespace whose names this pod's owner must not learn.
                    throw new IOException(
                            "device %s of ResourceClaim %s is still prepared for the ResourceClaim with UID %s"
                                    .formatted(device.id(), wanted.name(), other.uid()));
                }
            }
        }
    }

    /** The devices in a driver's answer for a claim. */
    static List<HeldClaim.Prepared> prepared(
            String driver, HeldClaim claim, @Nullable NodePrepareResourceResponse answer) throws IOException {
        String failed =
                "DRA driver " + driver + ": NodePrepareResources failed for ResourceClaim " + claim.name() + ": ";
        if (answer == null || !answer.getError().isEmpty()) {
            throw new IOException(
                    failed + (answer == null ? "the answer omits it" : DriverSocket.shortened(answer.getError())));
        }
        List<HeldClaim.Prepared> devices = new ArrayList<>();
        for (Device device : answer.getDevicesList()) {
            if (device.getPoolName().length() > LONGEST_NAME
                    || device.getDeviceName().length() > LONGEST_NAME) {
                throw new IOException(failed + "the name of a pool or device is too long");
            }
            for (String name : device.getCdiDeviceIdsList()) {
                if (!CDI_NAME.matcher(name).matches()) {
                    throw new IOException(
                            failed + "not the name of a CDI device: \"" + DriverSocket.shortened(name) + "\"");
                }
            }
            devices.add(new HeldClaim.Prepared(
                    driver,
                    device.getPoolName(),
                    device.getDeviceName(),
                    device.getShareId(),
                    List.copyOf(device.getRequestNamesList()),
                    List.copyOf(device.getCdiDeviceIdsList())));
        }
        return devices;
    }

    private static String path(Pod pod) {
        return pod.getMetadata().getNamespace() + "/" + pod.getMetadata().getName();
    }
}
