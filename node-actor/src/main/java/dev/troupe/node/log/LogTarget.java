package dev.troupe.node.log;

import dev.troupe.api.ApiException;
import dev.troupe.node.plan.Pods;
import dev.troupe.protocol.pod.ContainerChoice;
import io.fabric8.kubernetes.api.model.ContainerState;
import io.fabric8.kubernetes.api.model.ContainerStateTerminated;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Pod;
import org.jspecify.annotations.Nullable;

/** The container instance whose log a client requests, from the pod's status. */
public record LogTarget(String container, String containerId) {

    /**
     * @param name empty picks the only container
     * @param previous the instance before the running one
     * @throws ApiException with Kubernetes' message if there is no such log
     */
    public static LogTarget of(Pod pod, String name, boolean previous) {
        String container = ContainerChoice.of(pod, name);
        String podName = pod.getMetadata().getName();
        ContainerStatus status = Pods.statusOf(pod, container);
        if (status == null) {
            throw ApiException.badRequest(
                    "container \"" + container + "\" in pod \"" + podName + "\" is not available");
        }
        ContainerState state = status.getState() == null ? new ContainerState() : status.getState();
        String last = terminatedId(status.getLastState());
        if (previous) {
            if (last.isEmpty()) {
                throw ApiException.badRequest(
                        "previous terminated container \"" + container + "\" in pod \"" + podName + "\" not found");
            }
            return new LogTarget(container, last);
        }
        String id = "";
        if (state.getRunning() != null) {
            id = withoutScheme(status.getContainerID());
        } else if (state.getTerminated() != null) {
            id = terminatedId(state);
        }
        if (id.isEmpty()) {
            // While a container waits for its restart, the log of its last run can be read.
            id = last;
        }
        if (id.isEmpty()) {
            throw ApiException.badRequest(
                    "container \"" + container + "\" in pod \"" + podName + "\" is waiting to start: " + why(state));
        }
        return new LogTarget(container, id);
    }

    private static String why(ContainerState state) {
        String reason = state.getWaiting() == null ? null : state.getWaiting().getReason();
        if (reason == null) {
            return "no logs yet";
        }
        return switch (reason) {
            case "ErrImagePull" -> "image can't be pulled";
            case "ImagePullBackOff" -> "trying and failing to pull image";
            default -> reason;
        };
    }

    private static String terminatedId(@Nullable ContainerState state) {
        ContainerStateTerminated terminated = state == null ? null : state.getTerminated();
        return terminated == null ? "" : withoutScheme(terminated.getContainerID());
    }

    private static String withoutScheme(@Nullable String id) {
        if (id == null) {
            return "";
        }
        int scheme = id.indexOf("://");
        return scheme < 0 ? id : id.substring(scheme + 3);
    }
}
