package dev.troupe.engine.pod;

import dev.troupe.api.ResourceKey;
import dev.troupe.protocol.object.UserInfo;

/** Tells who may run commands in a pod. */
@FunctionalInterface
public interface ExecRights {
    /** For a cluster without roles. */
    ExecRights ADMINISTRATORS = (caller, _) -> caller.groups().contains(UserInfo.MASTERS);

    /** Whether the caller may create {@code pods/exec} of this pod. */
    boolean allow(UserInfo caller, ResourceKey pod);
}
