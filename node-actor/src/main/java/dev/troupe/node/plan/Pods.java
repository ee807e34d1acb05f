package dev.troupe.node.plan;

import dev.troupe.api.ImageName;
import dev.troupe.api.PodLifecycle;
import dev.troupe.api.SystemPriorities;
import dev.troupe.node.plan.image.ImageVolumes;
import dev.troupe.protocol.time.DurationLimits;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.EphemeralContainer;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodStatus;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Shared queries about pods. */
public final class Pods {
    private static final long DEFAULT_GRACE_SECONDS = 30;
    private static final int STATIC_UID_LENGTH = 32;

    private Pods() {}

    public static boolean isSidecar(Container initContainer) {
        return PodLifecycle.isSidecar(initContainer.getRestartPolicy());
    }

    /** Init containers, containers and ephemeral containers, in the order in which they start. */
    public static List<Container> allContainers(Pod pod) {
        List<Container> all = new ArrayList<>(pod.getSpec().getInitContainers());
        all.addAll(pod.getSpec().getContainers());
        pod.getSpec().getEphemeralContainers().forEach(ephemeral -> all.add(asContainer(ephemeral)));
        return all;
    }

    /** The containers that run as long as the pod does: sidecars and ordinary ones. */
    public static List<Container> lasting(Pod pod) {
        return Stream.concat(
                        pod.getSpec().getInitContainers().stream().filter(Pods::isSidecar),
                        pod.getSpec().getContainers().stream())
                .toList();
    }

    public static Optional<Container> container(Pod pod, String name) {
        List<Container> among = ImageVolumes.isVolume(name) ? ImageVolumes.of(pod) : allContainers(pod);
        return among.stream().filter(c -> c.getName().equals(name)).findFirst();
    }

    /** Whether the pod has such a container, and that one a postStart hook. */
    public static boolean hasPostStart(Pod pod, String name) {
        return container(pod, name)
                .filter(c -> c.getLifecycle() != null && c.getLifecycle().getPostStart() != null)
                .isPresent();
    }

    /** The image that a container of the pod names; empty if the pod has no such container. */
    public static String imageOf(@Nullable Pod pod, String container) {
        return pod == null
                ? ""
                : container(pod, container).map(Container::getImage).orElse("");
    }

    public static boolean isEphemeral(Pod pod, String container) {
        return pod.getSpec().getEphemeralContainers().stream()
                .anyMatch(c -> c.getName().equals(container));
    }

    /** An ephemeral container as an ordinary one, without the fields that only ephemeral ones have. */
    public static Container asContainer(EphemeralContainer from) {
        Container container = new Container();
        container.setName(from.getName());
        container.setImage(from.getImage());
        container.setImagePullPolicy(from.getImagePullPolicy());
        container.setCommand(from.getCommand());
        container.setArgs(from.getArgs());
        container.setWorkingDir(from.getWorkingDir());
        container.setEnv(from.getEnv());
        container.setEnvFrom(from.getEnvFrom());
        container.setVolumeMounts(from.getVolumeMounts());
        container.setVolumeDevices(from.getVolumeDevices());
        container.setSecurityContext(from.getSecurityContext());
        container.setStdin(from.getStdin());
        container.setStdinOnce(from.getStdinOnce());
        container.setTty(from.getTty());
        container.setTerminationMessagePath(from.getTerminationMessagePath());
        container.setTerminationMessagePolicy(from.getTerminationMessagePolicy());
        return container;
    }

    /** The status that the API has of a container; null if it has none. */
    public static @Nullable ContainerStatus statusOf(Pod pod, String container) {
        PodStatus status = pod.getStatus();
        if (status == null) {
            return null;
        }
        return Stream.of(
                        status.getInitContainerStatuses(),
                        status.getContainerStatuses(),
                        status.getEphemeralContainerStatuses())
                .flatMap(List::stream)
                .filter(s -> s.getName().equals(container))
                .findFirst()
                .orElse(null);
    }

    /** Whether an instance of the container once ran, as far as the API knows. */
    public static boolean hasRun(@Nullable ContainerStatus status) {
        return status != null
                && status.getContainerID() != null
                && !status.getContainerID().isEmpty();
    }

    /** Whether a container with this exit code is restarted: by its rules, else by its own policy, else by the pod's. */
    public static boolean restarts(Pod pod, Container container, int exitCode) {
        return PodLifecycle.restarts(
                RestartRules.of(container),
                container.getRestartPolicy(),
                pod.getSpec().getRestartPolicy(),
                exitCode);
    }

    public static boolean hasTerminalPhase(Pod pod) {
        String phase = pod.getStatus() == null ? null : pod.getStatus().getPhase();
        return isTerminal(phase);
    }

    /** Whether the API shows the pod as ready. */
    public static boolean isReady(Pod pod) {
        return pod.getStatus() != null
                && pod.getStatus().getConditions().stream()
                        .anyMatch(condition ->
                                "Ready".equals(condition.getType()) && "True".equals(condition.getStatus()));
    }

    public static boolean isTerminal(@Nullable String phase) {
        return PodLifecycle.isFinished(phase);
    }

    public static int priority(Pod pod) {
        Integer priority = pod.getSpec().getPriority();
        return priority == null ? 0 : priority;
    }

    /** Whether the system needs the pod: the node never evicts it, and accepts it under pressure. */
    public static boolean isCritical(Pod pod) {
        return priority(pod) >= SystemPriorities.LOWEST
                || isStaticUid(pod.getMetadata().getUid());
    }

    /**
     * Whether this is the uid of a static pod: 32 hexadecimal digits, as with a kubelet. Those of the API have hyphens.
     * Unlike an annotation, no user can choose a uid.
     */
    public static boolean isStaticUid(@Nullable String uid) {
        return uid != null && uid.length() == STATIC_UID_LENGTH && uid.chars().allMatch(HexFormat::isHexDigit);
    }

    /** The pod's grace period in seconds. */
    public static long graceSeconds(Pod pod) {
        Long grace = pod.getSpec().getTerminationGracePeriodSeconds();
        return grace == null ? DEFAULT_GRACE_SECONDS : graceSeconds(grace);
    }

    /** The effect of a configured grace period: a negative one means one second. */
    static long graceSeconds(long given) {
        return given < 0 ? 1 : DurationLimits.seconds(given);
    }

    /** {@code name_namespace(uid)}, as kubelet's messages name pods. */
    public static String describe(Pod pod) {
        return pod.getMetadata().getName() + "_" + pod.getMetadata().getNamespace() + "("
                + pod.getMetadata().getUid() + ")";
    }

    public static boolean isTrue(@Nullable Boolean value) {
        return Boolean.TRUE.equals(value);
    }

    public static String pullPolicy(Container container) {
        String policy = container.getImagePullPolicy();
        return policy == null || policy.isEmpty() ? ImageName.defaultPullPolicy(container.getImage()) : policy;
    }
}
