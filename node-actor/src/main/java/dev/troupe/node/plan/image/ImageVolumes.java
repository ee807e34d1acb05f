package dev.troupe.node.plan.image;

import dev.troupe.node.plan.PodWorkerState;
import dev.troupe.node.plan.UsedVolumes;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeMount;
import java.util.List;
import java.util.Optional;

/**
 * Volumes that are images. Their images are pulled like those of containers, so each is planned as a container with
 * only an image; its name is not valid for real containers.
 */
public final class ImageVolumes {
    private static final String PREFIX = "volume/";

    private ImageVolumes() {}

    public static List<Container> of(Pod pod) {
        return UsedVolumes.of(pod).stream()
                .filter(volume -> volume.getImage() != null)
                .map(ImageVolumes::asContainer)
                .toList();
    }

    /** Whether a name returned by {@link #of} belongs to a volume. */
    public static boolean isVolume(String name) {
        return name.startsWith(PREFIX);
    }

    /** Why the image of a volume that the container mounts is missing; empty if no failure is known. */
    public static Optional<PodWorkerState.ImageState.Failed> failure(Container container, PodWorkerState workerState) {
        for (VolumeMount mount : container.getVolumeMounts()) {
            if (workerState.images().get(PREFIX + mount.getName()) instanceof PodWorkerState.ImageState.Failed failed) {
                return Optional.of(failed);
            }
        }
        return Optional.empty();
    }

    private static Container asContainer(Volume volume) {
        Container container = new Container();
        container.setName(PREFIX + volume.getName());
        container.setImage(volume.getImage().getReference());
        container.setImagePullPolicy(volume.getImage().getPullPolicy());
        return container;
    }
}
