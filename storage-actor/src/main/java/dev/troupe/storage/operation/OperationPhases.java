package dev.troupe.storage.operation;

import dev.troupe.protocol.volume.operation.VolumeOperation.Phase;
import java.util.Set;

/** The transitions of a VolumeOperation. Each change of its phase passes {@link NextStep#enter}, which refuses all others. */
final class OperationPhases {
    private OperationPhases() {}

    static Set<Phase> after(Phase phase) {
        return switch (phase) {
            // It succeeds at once if there is nothing to do.
            case PENDING -> Set.of(Phase.COPYING, Phase.SUCCEEDED, Phase.FAILED);
            case COPYING -> Set.of(Phase.STOPPING, Phase.FAILED);
            case STOPPING -> Set.of(Phase.SWITCHING, Phase.FAILED);
            // Only a move waits for a pod to start.
            case SWITCHING -> Set.of(Phase.STARTING, Phase.SUCCEEDED, Phase.FAILED);
            case STARTING -> Set.of(Phase.SUCCEEDED, Phase.FAILED);
            case SUCCEEDED, FAILED, UNKNOWN -> Set.of();
        };
    }
}
