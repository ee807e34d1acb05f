package dev.troupe.node.port;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A container's security settings.
 *
 * @param runAsUser the user id; with null, {@code runAsUsername} or else the image decides
 * @param runAsUsername a user name that is looked up in the image's /etc/passwd, or empty for none
 * @param runAsGroup the group id, which needs a user; null for the user's own group
 * @param capabilities changes to the runtime's default ones
 * @param maskedPaths paths of /proc and /sys that read as empty
 * @param readonlyPaths paths of /proc and /sys that cannot be written
 * @param strictGroups whether the groups that the image gives its user are excluded
 * @param seLinux the SELinux label, or null to let the runtime choose one
 */
public record ContainerSecurity(
        NamespaceModes namespaces,
        @Nullable Long runAsUser,
        String runAsUsername,
        @Nullable Long runAsGroup,
        List<Long> supplementalGroups,
        boolean privileged,
        boolean readonlyRootFileSystem,
        boolean noNewPrivileges,
        Capabilities capabilities,
        SecurityProfile seccomp,
        SecurityProfile apparmor,
        List<String> maskedPaths,
        List<String> readonlyPaths,
        boolean strictGroups,
        @Nullable SeLinuxLabel seLinux) {

    /** Names without the prefix {@code CAP_}; {@code ALL} means all of them. */
    public record Capabilities(List<String> add, List<String> drop) {
        public static final Capabilities UNCHANGED = new Capabilities(List.of(), List.of());

        public Capabilities {
            add = List.copyOf(add);
            drop = List.copyOf(drop);
        }
    }

    /** What {@code procMount: Default} masks on every machine. */
    public static final List<String> DEFAULT_MASKED_PATHS = List.of(
            "/proc/asound",
            "/proc/acpi",
            "/proc/interrupts",
            "/proc/kcore",
            "/proc/keys",
            "/proc/latency_stats",
            "/proc/timer_list",
            "/proc/timer_stats",
            "/proc/sched_debug",
            "/proc/scsi",
            "/sys/firmware",
            "/sys/devices/virtual/powercap");

    /** What {@code procMount: Default} makes read-only. */
    public static final List<String> DEFAULT_READONLY_PATHS =
            List.of("/proc/bus", "/proc/fs", "/proc/irq", "/proc/sys", "/proc/sysrq-trigger");

    public ContainerSecurity {
        supplementalGroups = List.copyOf(supplementalGroups);
        maskedPaths = List.copyOf(maskedPaths);
        readonlyPaths = List.copyOf(readonlyPaths);
    }

    /** The default settings: the image's user, default capabilities, the runtime's seccomp profile. */
    public static ContainerSecurity standard() {
        return new ContainerSecurity(
                NamespaceModes.standard(),
                null,
                "",
                null,
                List.of(),
                false,
                false,
                false,
                Capabilities.UNCHANGED,
                SecurityProfile.runtimeDefault(),
                SecurityProfile.unconfined(),
                DEFAULT_MASKED_PATHS,
                DEFAULT_READONLY_PATHS,
                false,
                null);
    }

    /** The same settings in other namespaces. */
    public ContainerSecurity withNamespaces(NamespaceModes other) {
        return new ContainerSecurity(
                other,
                runAsUser,
                runAsUsername,
                runAsGroup,
                supplementalGroups,
                privileged,
                readonlyRootFileSystem,
                noNewPrivileges,
                capabilities,
                seccomp,
                apparmor,
                maskedPaths,
                readonlyPaths,
                strictGroups,
                seLinux);
    }
}
