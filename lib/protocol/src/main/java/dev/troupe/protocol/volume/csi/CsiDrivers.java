package dev.troupe.protocol.volume.csi;

import java.util.Optional;

/** The CSI drivers that are registered on this node. */
@FunctionalInterface
public interface CsiDrivers {
    /** For nodes without real containers. */
    CsiDrivers NONE = _ -> Optional.empty();

    Optional<CsiDriver> find(String name);

    /** Asks a driver soon how many volumes this node can have. Does not block. */
    default void doubtLimit(String name) {}
}
