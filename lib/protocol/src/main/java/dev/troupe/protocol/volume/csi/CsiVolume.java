package dev.troupe.protocol.volume.csi;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A volume as its driver needs it.
 *
 * @param id the driver's name for it
 * @param accessMode as in PersistentVolumes, {@code ReadWriteOnce}
 * @param isBlock whether pods get a block device
 * @param fileSystem empty for the driver's default
 * @param group that gets the files; null for none
 * @param context the volume's attributes
 * @param attachment what attaching the volume to the node has returned
 */
public record CsiVolume(
        String id,
        String accessMode,
        boolean isBlock,
        String fileSystem,
        List<String> mountOptions,
        @Nullable Long group,
        Map<String, String> context,
        Map<String, String> attachment,
        Map<String, String> secrets) {

    /** The same volume with other secrets. */
    public CsiVolume withSecrets(Map<String, String> others) {
        return new CsiVolume(id, accessMode, isBlock, fileSystem, mountOptions, group, context, attachment, others);
    }

    /** The same volume for one pod. */
    public CsiVolume with(Map<String, String> podContext, Map<String, String> podSecrets) {
        return new CsiVolume(
                id, accessMode, isBlock, fileSystem, mountOptions, group, podContext, attachment, podSecrets);
    }
}
