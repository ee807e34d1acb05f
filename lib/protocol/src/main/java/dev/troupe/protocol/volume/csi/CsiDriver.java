package dev.troupe.protocol.volume.csi;

import java.io.IOException;

/**
 * The node service of a CSI driver. All paths are those of a kubelet, as the driver's container sees them. All methods
 * block, may be repeated, and fail with the driver's message: with a {@link Refusal} if the call has ended, otherwise the
 * driver may have done its work, or may still do it.
 */
public interface CsiDriver {
    /** What a driver can do besides publishing volumes. */
    enum Ability {
        /** It prepares a volume once for all pods of the node. */
        STAGE,
        EXPAND,
        /** It gives files to the pod's group itself. */
        SET_GROUP
    }

    /** The driver has answered a call with an error, and does not go on with it. */
    final class Refusal extends IOException {
        private static final long serialVersionUID = 1L;

        /** What the driver's error says about the call. */
        public enum Kind {
            UNKNOWN_VOLUME,
            /** An argument is wrong or out of range: the same call will fail again. */
            IMPOSSIBLE,
            OTHER
        }

        private final Kind kind;

        public Refusal(String message, Kind kind) {
            super(message);
            this.kind = kind;
        }

        /** Whether the driver says that the volume does not exist. */
        public boolean isVolumeUnknown() {
            return kind == Kind.UNKNOWN_VOLUME;
        }

        /** Whether it is useless to repeat the call. */
        public boolean isLasting() {
            return kind != Kind.OTHER;
        }
    }

    boolean has(Ability ability) throws IOException;

    /** Prepares a volume for this node. */
    void stage(CsiVolume volume, String stagingPath) throws IOException;

    void unstage(String volumeId, String stagingPath) throws IOException;

    /**
     * Shows a volume to a pod.
     *
     * @param stagingPath empty if the driver does not stage volumes
     */
    void publish(CsiVolume volume, String stagingPath, String targetPath, boolean readOnly) throws IOException;

    void unpublish(String volumeId, String targetPath) throws IOException;

    /** Enlarges the file system of a volume whose device has grown. */
    void expand(CsiVolume volume, String stagingPath, String volumePath, long bytes) throws IOException;
}
