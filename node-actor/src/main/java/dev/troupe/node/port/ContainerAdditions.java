package dev.troupe.node.port;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What {@link PodAssignments} add to a container. Its own variables, mounts and annotations win over these.
 *
 * @param cdiDevices as {@code vendor.com/class=name}
 * @param cpusetCpus as {@code 0-3,5}; empty for all CPUs
 */
public record ContainerAdditions(
        List<ProcessSpec.EnvironmentVariable> environment,
        List<Mount> mounts,
        List<Device> devices,
        Map<String, String> annotations,
        List<String> cdiDevices,
        String cpusetCpus) {

    public static final ContainerAdditions NONE = ofCdiDevices(List.of());

    public ContainerAdditions {
        environment = List.copyOf(environment);
        mounts = List.copyOf(mounts);
        devices = List.copyOf(devices);
        annotations = Map.copyOf(annotations);
        cdiDevices = List.copyOf(cdiDevices);
    }

    public static ContainerAdditions ofCdiDevices(List<String> names) {
        return new ContainerAdditions(List.of(), List.of(), List.of(), Map.of(), names, "");
    }

    public static ContainerAdditions ofCpus(String cpusetCpus) {
        return new ContainerAdditions(List.of(), List.of(), List.of(), Map.of(), List.of(), cpusetCpus);
    }

    /** Both together; where they contradict each other, {@code later} wins. */
    public ContainerAdditions and(ContainerAdditions later) {
        Map<String, String> notes = new HashMap<>(annotations);
        notes.putAll(later.annotations);
        return new ContainerAdditions(
                merge(environment, later.environment, ProcessSpec.EnvironmentVariable::name),
                merge(mounts, later.mounts, Mount::containerPath),
                merge(devices, later.devices, Device::containerPath),
                notes,
                merge(cdiDevices, later.cdiDevices, name -> name),
                later.cpusetCpus.isEmpty() ? cpusetCpus : later.cpusetCpus);
    }

    private static <T> List<T> merge(List<T> first, List<T> later, Function<T, String> key) {
        Set<String> replaced = later.stream().map(key).collect(Collectors.toSet());
        return Stream.concat(first.stream().filter(each -> !replaced.contains(key.apply(each))), later.stream())
                .toList();
    }

    /** The container with these additions. */
    public ContainerConfig applyTo(ContainerConfig config) {
        if (equals(NONE)) {
            return config;
        }
        ProcessSpec process = config.process();
        ContainerAdditions all = and(new ContainerAdditions(
                process.environment(),
                config.mounts(),
                config.devices(),
                config.annotations(),
                config.cdiDevices(),
                ""));
        return config.withProcess(new ProcessSpec(
                        process.command(),
                        process.args(),
                        process.workingDirectory(),
                        all.environment,
                        process.stdin(),
                        process.stdinOnce(),
                        process.tty()))
                .mounting(all.mounts)
                .withDevices(all.devices)
                .withAnnotations(all.annotations)
                .withCdiDevices(all.cdiDevices)
                .withResources(config.resources().withCpusetCpus(cpusetCpus));
    }
}
