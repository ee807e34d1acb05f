package dev.troupe.storage.plan;

import dev.troupe.api.quantity.Quantity;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** The media {@code HugePages} and {@code HugePages-<size>} of an emptyDir. */
final class HugePageMedium {
    private static final String ANY_SIZE = "HugePages";
    private static final String ONE_SIZE = "HugePages-";
    private static final String RESOURCE = "hugepages-";

    private HugePageMedium() {}

    static boolean is(String medium) {
        return medium.equals(ANY_SIZE) || medium.startsWith(ONE_SIZE);
    }

    /** The size of the volume's pages, which the pod must request. */
    static long pageBytes(String medium, Pod pod) {
        var spec = pod.getSpec();
        List<Long> sizes = Stream.concat(
                        Stream.ofNullable(spec.getResources()),
                        Stream.concat(spec.getInitContainers().stream(), spec.getContainers().stream())
                                .map(Container::getResources))
                .filter(resources -> resources != null && resources.getRequests() != null)
                .flatMap(resources -> resources.getRequests().keySet().stream())
                .filter(resource -> resource.startsWith(RESOURCE))
                .map(resource -> Quantity.parseOrNull(resource.substring(RESOURCE.length())))
                .filter(Objects::nonNull)
                .filter(size -> medium.equals(ANY_SIZE)
                        || size.equals(Quantity.parseOrNull(medium.substring(ONE_SIZE.length()))))
                .map(Quantity::value)
                .distinct()
                .toList();
        if (sizes.isEmpty()) {
            throw new ContentFailure("medium " + medium
                    + ": hugePages storage requested, but there is no resource request for huge pages");
        }
        if (sizes.size() > 1) {
            throw new ContentFailure(
                    "medium: " + medium + " can't be used if container requests multiple huge page sizes");
        }
        return sizes.getFirst();
    }
}
