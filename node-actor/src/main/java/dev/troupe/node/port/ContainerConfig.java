package dev.troupe.node.port;

import java.util.List;
import java.util.Map;

/**
 * The configuration of one container.
 *
 * @param name the name of the container in its pod
 * @param attempt counts the instances of this container from 0; (name, attempt) is unique in a sandbox
 * @param image the image as the pod names it, which is kept for {@link ContainerStatus#image}
 * @param imageRef the image to run: the reference that pulling or inspecting it returned
 * @param logPath the path of the log relative to {@link SandboxConfig#logDirectory}, or empty for no log
 * @param cdiDevices names in the Container Device Interface, as {@code nvidia.com/gpu=0}; see {@link RuntimeVersion#hasCdi}
 */
public record ContainerConfig(
        String name,
        int attempt,
        String image,
        String imageRef,
        ProcessSpec process,
        List<Mount> mounts,
        List<Device> devices,
        Map<String, String> labels,
        Map<String, String> annotations,
        String logPath,
        LinuxResources resources,
        ContainerSecurity security,
        List<String> cdiDevices) {

    public ContainerConfig {
        mounts = List.copyOf(mounts);
        devices = List.copyOf(devices);
        labels = Map.copyOf(labels);
        annotations = Map.copyOf(annotations);
        cdiDevices = List.copyOf(cdiDevices);
    }

    /** A container without CDI devices. */
    public ContainerConfig(
            String name,
            int attempt,
            String image,
            String imageRef,
            ProcessSpec process,
            List<Mount> mounts,
            List<Device> devices,
            Map<String, String> labels,
            Map<String, String> annotations,
            String logPath,
            LinuxResources resources,
            ContainerSecurity security) {
        this(
                name,
                attempt,
                image,
                imageRef,
                process,
                mounts,
                devices,
                labels,
                annotations,
                logPath,
                resources,
                security,
                List.of());
    }

    /** The same container with other mounts. */
    public ContainerConfig mounting(List<Mount> others) {
        return new ContainerConfig(
                name,
                attempt,
                image,
                imageRef,
                process,
                others,
                devices,
                labels,
                annotations,
                logPath,
                resources,
                security,
                cdiDevices);
    }

    /** The same container with other CDI devices. */
    public ContainerConfig withCdiDevices(List<String> others) {
        return new ContainerConfig(
                name,
                attempt,
                image,
                imageRef,
                process,
                mounts,
                devices,
                labels,
                annotations,
                logPath,
                resources,
                security,
                others);
    }

    /** The same container with other device files. */
    public ContainerConfig withDevices(List<Device> others) {
        return new ContainerConfig(
                name,
                attempt,
                image,
                imageRef,
                process,
                mounts,
                others,
                labels,
                annotations,
                logPath,
                resources,
                security,
                cdiDevices);
    }

    /** The same container with another process. */
    public ContainerConfig withProcess(ProcessSpec other) {
        return new ContainerConfig(
                name,
                attempt,
                image,
                imageRef,
                other,
                mounts,
                devices,
                labels,
                annotations,
                logPath,
                resources,
                security,
                cdiDevices);
    }

    /** The same container with other annotations. */
    public ContainerConfig withAnnotations(Map<String, String> others) {
        return new ContainerConfig(
                name,
                attempt,
                image,
                imageRef,
                process,
                mounts,
                devices,
                labels,
                others,
                logPath,
                resources,
                security,
                cdiDevices);
    }

    /** The same container with other limits. */
    public ContainerConfig withResources(LinuxResources other) {
        return new ContainerConfig(
                name,
                attempt,
                image,
                imageRef,
                process,
                mounts,
                devices,
                labels,
                annotations,
                logPath,
                other,
                security,
                cdiDevices);
    }

    /** The same container with other security settings. */
    public ContainerConfig withSecurity(ContainerSecurity other) {
        return new ContainerConfig(
                name,
                attempt,
                image,
                imageRef,
                process,
                mounts,
                devices,
                labels,
                annotations,
                logPath,
                resources,
                other,
                cdiDevices);
    }
}
