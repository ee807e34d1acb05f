package dev.troupe.node.plan.node;

import dev.troupe.node.plan.PodWorkerState;
import dev.troupe.node.plan.Pods;
import dev.troupe.node.plan.config.AppArmor;
import io.fabric8.kubernetes.api.model.AppArmorProfile;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodSecurityContext;
import org.jspecify.annotations.Nullable;

/**
 * Features that a pod may request and not every machine has. A pod that requests a missing one is rejected: it would
 * run with less protection than its author wanted.
 *
 * @param appArmor whether the kernel confines processes by AppArmor profiles
 * @param recursiveReadOnly whether the runtime makes mounts below a read-only mount read-only too
 * @param strictGroups whether the runtime can exclude the groups that the image gives its user
 */
public record NodeFeatures(boolean appArmor, boolean recursiveReadOnly, boolean strictGroups) {
    private static final String STRICT = "Strict";
    private static final String UNCONFINED = "Unconfined";

    /** Why the node rejects the pod; null if it has the requested features. */
    public PodWorkerState.@Nullable Rejection refusal(Pod pod) {
        if (!strictGroups && wantsStrictGroups(pod)) {
            return new PodWorkerState.Rejection(
                    "SupplementalGroupsPolicyNotSupported",
                    "SupplementalGroupsPolicy=" + STRICT + " is not supported in this node");
        }
        if (!appArmor && wantsAppArmor(pod)) {
            return new PodWorkerState.Rejection(
                    "AppArmor", "Cannot enforce AppArmor: AppArmor is not enabled on the host");
        }
        return null;
    }

    private static boolean wantsStrictGroups(Pod pod) {
        PodSecurityContext context = pod.getSpec().getSecurityContext();
        return context != null && STRICT.equals(context.getSupplementalGroupsPolicy());
    }

    private static boolean wantsAppArmor(Pod pod) {
        for (Container container : Pods.allContainers(pod)) {
            AppArmorProfile profile = AppArmor.profile(pod, container);
            if (profile != null && !UNCONFINED.equals(profile.getType())) {
                return true;
            }
        }
        return false;
    }
}
