package dev.troupe.node.pod;

import dev.troupe.node.plan.image.PullCredential;
import dev.troupe.node.port.ContainerRuntime;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Brings an image to this node. */
public interface ImagePuller {
    /**
     * One attempt to pull an image.
     *
     * @param image the name of the image, with a tag or a digest
     * @param credential the credential for the registry, or null to pull anonymously
     * @param always whether the pod's policy demands that the registry confirms the image
     * @param granted gets the id of an image that does not come from its registry, before it is stored; blocks briefly
     * @param fromNode gets a message for the pod if another node has helped
     */
    record Request(
            String image,
            @Nullable PullCredential credential,
            boolean always,
            Consumer<String> granted,
            Consumer<String> fromNode) {}

    /** As {@link ContainerRuntime#pullImage}. */
    CompletionStage<String> pull(Request request);

    /** Pulls from registries only. */
    static ImagePuller of(ContainerRuntime runtime) {
        return request -> runtime.pullImage(
                request.image(),
                request.credential() == null ? null : request.credential().auth());
    }
}
