package dev.troupe.node.plan.image;

import dev.troupe.api.ImageName;
import dev.troupe.node.port.ContainerSummary;
import java.util.Collection;
import java.util.HashSet;
import java.util.Set;

/** Which images must be kept: those of containers, running or not, and those that pods of this node name. */
public final class ImagesInUse {
    private ImagesInUse() {}

    /**
     * @param wanted as pods name them
     * @return ids, full names and digests
     */
    public static Set<String> of(Collection<ContainerSummary> containers, Collection<String> wanted) {
        Set<String> used = new HashSet<>();
        for (ContainerSummary container : containers) {
            used.add(container.imageRef());
            used.add(container.image());
        }
        for (String image : wanted) {
            if (ImageName.fault(image) == null) {
                used.add(ImageName.stored(image));
            }
        }
        return used;
    }
}
