package dev.troupe.node.dra;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * A ResourceClaim that drivers have prepared on this node, or were asked to. It is stored as JSON with these names.
 *
 * @param allocated the devices that the scheduler has chosen
 * @param pods the uids of the pods that hold it
 * @param prepared what its drivers have answered
 * @param answered the drivers that have done so
 */
record HeldClaim(
        String namespace,
        String name,
        String uid,
        List<Allocated> allocated,
        Set<String> pods,
        List<Prepared> prepared,
        Set<String> answered) {

    HeldClaim {
        allocated = List.copyOf(allocated);
        pods = Set.copyOf(pods);
        prepared = List.copyOf(prepared);
        answered = Set.copyOf(answered);
    }

    /** @param shareId empty unless several claims divide the device's capacity */
    record Allocated(String driver, String pool, String device, String shareId, boolean adminAccess) {
        /** Whether two claims cannot have these at the same time. */
        boolean excludes(Allocated other) {
            return id().equals(other.id())
                    && !adminAccess
                    && !other.adminAccess
                    && (shareId.isEmpty() || other.shareId.isEmpty());
        }

        String id() {
            return driver + "/" + pool + "/" + device;
        }
    }

    /** @param requests those of the claim that it serves; empty for all */
    record Prepared(
            String driver, String pool, String device, String shareId, List<String> requests, List<String> cdiDevices) {
        /** @param request empty for the whole claim */
        boolean serves(String request) {
            // Some drivers name the chosen alternative too, as "request/alternative".
            return request.isEmpty()
                    || requests.isEmpty()
                    || requests.stream().anyMatch(own -> own.equals(request) || own.startsWith(request + "/"));
        }
    }

    List<String> drivers() {
        return allocated.stream().map(Allocated::driver).distinct().toList();
    }

    boolean isAnswered() {
        return answered.containsAll(drivers());
    }

    HeldClaim withPod(String pod) {
        Set<String> more = new HashSet<>(pods);
        more.add(pod);
        return new HeldClaim(namespace, name, uid, allocated, more, prepared, answered);
    }

    HeldClaim withoutPod(String pod) {
        Set<String> fewer = new HashSet<>(pods);
        fewer.remove(pod);
        return new HeldClaim(namespace, name, uid, allocated, fewer, prepared, answered);
    }

    /** With these devices instead of the driver's earlier ones. */
    HeldClaim preparedBy(String driver, List<Prepared> devices) {
        List<Prepared> all = new ArrayList<>(prepared);
        all.removeIf(device -> device.driver().equals(driver));
        all.addAll(devices);
        Set<String> more = new HashSet<>(answered);
        more.add(driver);
        return new HeldClaim(namespace, name, uid, allocated, pods, all, more);
    }
}
