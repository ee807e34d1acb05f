package dev.troupe.node.port;

import java.util.List;

/** Which ids of the host the users and groups of a user namespace have. */
public record IdMappings(List<Range> uids, List<Range> gids) {

    /** The host's own ids: no user namespace, and no mapping of a mount. */
    public static final IdMappings NONE = new IdMappings(List.of(), List.of());

    /** {@code length} ids from {@code containerId} on are those from {@code hostId} on; all are unsigned 32-bit numbers. */
    public record Range(long hostId, long containerId, long length) {}

    public IdMappings {
        uids = List.copyOf(uids);
        gids = List.copyOf(gids);
    }

    /** Maps {@code length} users and groups from 0 on to the host's from {@code firstHostId} on. */
    public static IdMappings of(long firstHostId, long length) {
        List<Range> ranges = List.of(new Range(firstHostId, 0, length));
        return new IdMappings(ranges, ranges);
    }

    public boolean isEmpty() {
        return uids.isEmpty() && gids.isEmpty();
    }
}
