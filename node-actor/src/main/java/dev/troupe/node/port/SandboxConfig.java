package dev.troupe.node.port;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * The configuration of a pod sandbox.
 *
 * @param hostname the host name in the pod's UTS namespace; empty if the pod uses the node's network
 * @param logDirectory under which the containers' logs lie
 * @param dns the content of /etc/resolv.conf
 * @param portMappings host ports to forward to the pod
 * @param cgroupParent path of the pod's cgroup, as {@code /kubepods/burstable/pod<uid>}; empty for the runtime's choice
 * @param sysctls the kernel parameters to set in the pod's namespaces
 * @param resources the sum of what its containers may use; {@link LinuxResources#NONE} if unknown
 * @param runtimeHandler the runtime's handler for it; empty for the default one
 */
public record SandboxConfig(
        PodIdentity identity,
        String hostname,
        Path logDirectory,
        DnsConfig dns,
        List<PortMapping> portMappings,
        Map<String, String> labels,
        Map<String, String> annotations,
        String cgroupParent,
        Map<String, String> sysctls,
        LinuxResources resources,
        SandboxSecurity security,
        String runtimeHandler) {

    public SandboxConfig {
        portMappings = List.copyOf(portMappings);
        labels = Map.copyOf(labels);
        annotations = Map.copyOf(annotations);
        sysctls = Map.copyOf(sysctls);
    }

    /** A sandbox with the runtime's default handler. */
    public SandboxConfig(
            PodIdentity identity,
            String hostname,
            Path logDirectory,
            DnsConfig dns,
            List<PortMapping> portMappings,
            Map<String, String> labels,
            Map<String, String> annotations,
            String cgroupParent,
            Map<String, String> sysctls,
            LinuxResources resources,
            SandboxSecurity security) {
        this(
                identity,
                hostname,
                logDirectory,
                dns,
                portMappings,
                labels,
                annotations,
                cgroupParent,
                sysctls,
                resources,
                security,
                "");
    }

    /** The same sandbox with another handler. */
    public SandboxConfig runBy(String handler) {
        return new SandboxConfig(
                identity,
                hostname,
                logDirectory,
                dns,
                portMappings,
                labels,
                annotations,
                cgroupParent,
                sysctls,
                resources,
                security,
                handler);
    }

    /** The same sandbox with other security settings. */
    public SandboxConfig withSecurity(SandboxSecurity other) {
        return new SandboxConfig(
                identity,
                hostname,
                logDirectory,
                dns,
                portMappings,
                labels,
                annotations,
                cgroupParent,
                sysctls,
                resources,
                other,
                runtimeHandler);
    }
}
