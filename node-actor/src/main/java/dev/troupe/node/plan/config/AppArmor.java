package dev.troupe.node.plan.config;

import io.fabric8.kubernetes.api.model.AppArmorProfile;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodSecurityContext;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Which AppArmor profile confines a container: that of its own field, of the deprecated annotation, or of the pod. */
public final class AppArmor {
    private static final String ANNOTATION = "container.apparmor.security.beta.kubernetes.io/";
    private static final String LOCALHOST = "localhost/";

    private AppArmor() {}

    /** Null if none is set. */
    public static @Nullable AppArmorProfile profile(Pod pod, Container container) {
        if (container.getSecurityContext() != null
                && container.getSecurityContext().getAppArmorProfile() != null) {
            return container.getSecurityContext().getAppArmorProfile();
        }
        AppArmorProfile annotated = annotated(pod, container);
        PodSecurityContext context = pod.getSpec().getSecurityContext();
        return annotated != null || context == null ? annotated : context.getAppArmorProfile();
    }

    private static @Nullable AppArmorProfile annotated(Pod pod, Container container) {
        Map<String, String> annotations = pod.getMetadata().getAnnotations();
        String value = annotations == null ? null : annotations.get(ANNOTATION + container.getName());
        if (value == null) {
            return null;
        }
        if (value.startsWith(LOCALHOST)) {
            return new AppArmorProfile(value.substring(LOCALHOST.length()), "Localhost");
        }
        return switch (value) {
            case "runtime/default" -> new AppArmorProfile(null, "RuntimeDefault");
            case "unconfined" -> new AppArmorProfile(null, "Unconfined");
            default -> null;
        };
    }
}
