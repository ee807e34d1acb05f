package dev.troupe.node.port;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The security settings of a sandbox (its pause container).
 *
 * @param runAsUser the user id, or null for that of the image
 * @param runAsGroup the group id, which needs {@code runAsUser}; null for that of the image
 * @param privileged whether any container of the pod is privileged: only then may one be created in it
 * @param strictGroups whether the groups that the image gives its user are excluded
 * @param seLinux the SELinux label, or null to let the runtime choose one
 */
public record SandboxSecurity(
        NamespaceModes namespaces,
        @Nullable Long runAsUser,
        @Nullable Long runAsGroup,
        List<Long> supplementalGroups,
        boolean readonlyRootFileSystem,
        boolean privileged,
        SecurityProfile seccomp,
        boolean strictGroups,
        @Nullable SeLinuxLabel seLinux) {

    public SandboxSecurity {
        supplementalGroups = List.copyOf(supplementalGroups);
    }

    /** The default settings: the runtime's seccomp profile and the pod's own namespaces. */
    public static SandboxSecurity standard() {
        return new SandboxSecurity(
                NamespaceModes.standard(),
                null,
                null,
                List.of(),
                false,
                false,
                SecurityProfile.runtimeDefault(),
                false,
                null);
    }

    /** The same settings in other namespaces. */
    public SandboxSecurity withNamespaces(NamespaceModes other) {
        return new SandboxSecurity(
                other,
                runAsUser,
                runAsGroup,
                supplementalGroups,
                readonlyRootFileSystem,
                privileged,
                seccomp,
                strictGroups,
                seLinux);
    }
}
