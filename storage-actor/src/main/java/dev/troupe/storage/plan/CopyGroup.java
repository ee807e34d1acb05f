package dev.troupe.storage.plan;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.protocol.volume.copy.VolumeCopy;
import dev.troupe.protocol.volume.copy.VolumeForm;
import dev.troupe.protocol.volume.copy.VolumeHome;
import dev.troupe.protocol.volume.operation.LocalClaim;
import dev.troupe.protocol.volume.operation.VolumeOperation;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * The volumes whose scheduled snapshots, backups or standby copies show one instant. Each member computes the same group.
 *
 * @param volumes their sorted names
 * @param interval the shortest that one of them asks for
 */
public record CopyGroup(List<String> volumes, List<String> hostnames, Duration interval) {

    /**
     * Empty if the claim gets no copy. Volumes that have no content, or are on another node, are no members. Directories
     * form a group of their own: the others would stay frozen while they are read, and get no copy while they are written.
     *
     * @param group see {@link ClaimUsers#lastGroup}
     * @param wanted the interval of a claim; empty if it gets no copy
     */
    public static Optional<CopyGroup> of(
            LocalClaim claim, List<LocalClaim> group, Function<LocalClaim, Optional<Duration>> wanted) {
        List<String> home = VolumeHome.hostnames(claim.volume().view());
        TreeMap<String, Duration> members = new TreeMap<>();
        for (LocalClaim other : group.size() > 1 ? group : List.of(claim)) {
            if (VolumeHome.hostnames(other.volume().view()).equals(home)
                    && other.unknownValue().isEmpty()
                    && (other.form() == VolumeForm.DIRECTORY) == (claim.form() == VolumeForm.DIRECTORY)
                    && !VolumeContent.of(other.volume().view()).equals(VolumeContent.NEW)) {
                wanted.apply(other).ifPresent(interval -> members.put(other.volumeName(), interval));
            }
        }
        return members.containsKey(claim.volumeName())
                ? Optional.of(new CopyGroup(List.copyOf(members.keySet()), home, Collections.min(members.values())))
                : Optional.empty();
    }

    /** Empty for a single volume. It changes with the group, so that a node never combines old VolumeCopies with new ones. */
    public String name() {
        return volumes.size() == 1 ? "" : VolumeOperation.name("unit", volumes + "/" + hostnames + "/" + interval);
    }

    /** The fields of the spec with which a copy follows a member. A merge patch removes those that are null. */
    public ObjectNode spec(String home, String volume) {
        ObjectNode spec = Json.object().put("intervalSeconds", interval.toSeconds());
        spec.putObject("source").put("nodeName", home).put("volumeName", volume);
        return name().isEmpty()
                ? spec.putNull("unit").putNull("unitSize")
                : spec.put("unit", name()).put("unitSize", volumes.size());
    }

    public boolean isFollowedBy(VolumeCopy copy, String home) {
        return copy.sourceNode().equals(home)
                && copy.interval().equals(interval)
                && copy.groupName().equals(name());
    }
}
