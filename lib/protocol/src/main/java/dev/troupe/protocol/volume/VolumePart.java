package dev.troupe.protocol.volume;

import java.nio.file.Path;

/**
 * A part of a volume that is mounted in a container: Kubernetes' {@code subPath}.
 *
 * @param index of the mount in the container's {@code volumeMounts}
 * @param volume the volume's name
 * @param root the directory where {@link VolumeManager#mount} mounted the volume
 * @param path relative to the root, without {@code ..}
 */
public record VolumePart(String podUid, String container, int index, String volume, Path root, Path path) {
    public VolumePart {
        if (path.isAbsolute() || path.startsWith("..") || !path.equals(path.normalize())) {
            throw new IllegalArgumentException("no path within a volume: " + path);
        }
    }
}
