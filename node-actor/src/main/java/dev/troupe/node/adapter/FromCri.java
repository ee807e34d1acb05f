package dev.troupe.node.adapter;

import dev.troupe.api.Failures;
import dev.troupe.node.adapter.cri.Container;
import dev.troupe.node.adapter.cri.FilesystemUsage;
import dev.troupe.node.adapter.cri.Image;
import dev.troupe.node.adapter.cri.MountPropagation;
import dev.troupe.node.adapter.cri.PodIP;
import dev.troupe.node.adapter.cri.PodSandbox;
import dev.troupe.node.adapter.cri.PodSandboxMetadata;
import dev.troupe.node.adapter.cri.PodSandboxNetworkStatus;
import dev.troupe.node.adapter.cri.PodSandboxState;
import dev.troupe.node.adapter.cri.RuntimeCondition;
import dev.troupe.node.adapter.cri.StatusResponse;
import dev.troupe.node.disk.FileSystems;
import dev.troupe.node.port.ContainerState;
import dev.troupe.node.port.ContainerStats;
import dev.troupe.node.port.ContainerStatus;
import dev.troupe.node.port.ContainerSummary;
import dev.troupe.node.port.ImageFacts;
import dev.troupe.node.port.ImageFileSystem;
import dev.troupe.node.port.Mount;
import dev.troupe.node.port.PodIdentity;
import dev.troupe.node.port.RuntimeFailure;
import dev.troupe.node.port.RuntimeStatus;
import dev.troupe.node.port.SandboxStatus;
import dev.troupe.node.port.SandboxSummary;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Turns CRI's messages into the port's records. */
final class FromCri {
    private static final long NANOS_PER_SECOND = 1_000_000_000L;

    private FromCri() {}

    static RuntimeStatus status(StatusResponse response) {
        dev.troupe.node.adapter.cri.RuntimeStatus status = response.getStatus();
        return new RuntimeStatus(
                condition(status, "RuntimeReady"), condition(status, "NetworkReady"), features(response));
    }

    /** The features that the runtime reports; none if it reports nothing. */
    static RuntimeStatus.Features features(StatusResponse response) {
        List<RuntimeStatus.Handler> handlers = response.getRuntimeHandlersList().stream()
                .map(handler -> new RuntimeStatus.Handler(
                        handler.getName(),
                        handler.getFeatures().getRecursiveReadOnlyMounts(),
                        handler.getFeatures().getUserNamespaces()))
                .sorted(Comparator.comparing(RuntimeStatus.Handler::name)) // containerd lists them in any order
                .toList();
        return new RuntimeStatus.Features(
                handlers.stream().anyMatch(handler -> handler.name().isEmpty() && handler.recursiveReadOnly()),
                response.getFeatures().getSupplementalGroupsPolicy(),
                handlers);
    }

    static SandboxStatus sandboxStatus(dev.troupe.node.adapter.cri.PodSandboxStatus status) {
        return new SandboxStatus(
                status.getId(),
                identity(status.getMetadata()),
                status.getState() == PodSandboxState.SANDBOX_READY,
                instant(status.getCreatedAt()),
                addresses(status.getNetwork()),
                status.getLabelsMap(),
                status.getAnnotationsMap());
    }

    static SandboxSummary sandbox(PodSandbox sandbox) {
        return new SandboxSummary(
                sandbox.getId(),
                identity(sandbox.getMetadata()),
                sandbox.getState() == PodSandboxState.SANDBOX_READY,
                instant(sandbox.getCreatedAt()),
                sandbox.getLabelsMap(),
                sandbox.getAnnotationsMap());
    }

    static ContainerStatus containerStatus(dev.troupe.node.adapter.cri.ContainerStatus status) {
        return new ContainerStatus(
                status.getId(),
                status.getMetadata().getName(),
                status.getMetadata().getAttempt(),
                state(status.getState()),
                instant(status.getCreatedAt()),
                instantOrNull(status.getStartedAt()),
                instantOrNull(status.getFinishedAt()),
                status.getExitCode(),
                status.getReason(),
                status.getMessage(),
                status.getImage().getImage(),
                status.getImageRef(),
                status.getLabelsMap(),
                status.getAnnotationsMap(),
                status.getMountsList().stream().map(FromCri::mount).toList(),
                status.getLogPath());
    }

    static ContainerSummary container(Container container) {
        return new ContainerSummary(
                container.getId(),
                container.getPodSandboxId(),
                container.getMetadata().getName(),
                container.getMetadata().getAttempt(),
                state(container.getState()),
                instant(container.getCreatedAt()),
                container.getImage().getImage(),
                container.getImageRef(),
                container.getLabelsMap(),
                container.getAnnotationsMap());
    }

    static ContainerStats stats(dev.troupe.node.adapter.cri.ContainerStats stats) {
        return new ContainerStats(
                stats.getAttributes().getId(),
                stats.getAttributes().getMetadata().getName(),
                stats.getAttributes().getLabelsMap(),
                instant(stats.getCpu().getTimestamp()),
                stats.getCpu().getUsageCoreNanoSeconds().getValue(),
                stats.getMemory().getWorkingSetBytes().getValue(),
                stats.getMemory().getUsageBytes().getValue(),
                stats.getWritableLayer().getUsedBytes().getValue(),
                stats.getWritableLayer().getInodesUsed().getValue());
    }

    /** @param pause the name of the pause image: older runtimes do not report that they need it */
    static ImageFacts image(Image image, String pause) {
        Long uid = image.hasUid() ? Long.valueOf(image.getUid().getValue()) : null;
        return new ImageFacts(
                image.getId(),
                image.getRepoTagsList(),
                image.getRepoDigestsList(),
                image.getSize(),
                uid,
                image.getUsername(),
                image.getPinned() || image.getRepoTagsList().contains(pause));
    }

    static ImageFileSystem imageFileSystem(FilesystemUsage usage) {
        Path mountpoint = Path.of(usage.getFsId().getMountpoint());
        try {
            return new ImageFileSystem(
                    mountpoint,
                    usage.getUsedBytes().getValue(),
                    usage.getInodesUsed().getValue(),
                    FileSystems.space(mountpoint));
        } catch (IOException e) {
            throw new RuntimeFailure(RuntimeFailure.Kind.OTHER, Failures.text(e), e);
        }
    }

    private static RuntimeStatus.Condition condition(dev.troupe.node.adapter.cri.RuntimeStatus status, String type) {
        for (RuntimeCondition condition : status.getConditionsList()) {
            if (condition.getType().equals(type)) {
                return new RuntimeStatus.Condition(
                        condition.getStatus(), condition.getReason(), condition.getMessage());
            }
        }
        return new RuntimeStatus.Condition(false, "Unknown", "the runtime does not report " + type);
    }

    private static PodIdentity identity(PodSandboxMetadata metadata) {
        return new PodIdentity(metadata.getName(), metadata.getNamespace(), metadata.getUid(), metadata.getAttempt());
    }

    private static List<String> addresses(PodSandboxNetworkStatus network) {
        List<String> addresses = new ArrayList<>();
        if (!network.getIp().isEmpty()) {
            addresses.add(network.getIp());
        }
        for (PodIP more : network.getAdditionalIpsList()) {
            addresses.add(more.getIp());
        }
        return addresses;
    }

    private static ContainerState state(dev.troupe.node.adapter.cri.ContainerState state) {
        return switch (state) {
            case CONTAINER_CREATED -> ContainerState.CREATED;
            case CONTAINER_RUNNING -> ContainerState.RUNNING;
            case CONTAINER_EXITED -> ContainerState.EXITED;
            case CONTAINER_UNKNOWN, UNRECOGNIZED -> ContainerState.UNKNOWN;
        };
    }

    private static Mount mount(dev.troupe.node.adapter.cri.Mount mount) {
        return new Mount(
                mount.getContainerPath(),
                Path.of(mount.getHostPath()),
                mount.getReadonly(),
                false,
                mount.getSelinuxRelabel(),
                propagation(mount.getPropagation()));
    }

    private static Mount.Propagation propagation(MountPropagation propagation) {
        return switch (propagation) {
            case PROPAGATION_HOST_TO_CONTAINER -> Mount.Propagation.HOST_TO_CONTAINER;
            case PROPAGATION_BIDIRECTIONAL -> Mount.Propagation.BIDIRECTIONAL;
            case PROPAGATION_PRIVATE, UNRECOGNIZED -> Mount.Propagation.PRIVATE;
        };
    }

    private static Instant instant(long nanos) {
        return Instant.ofEpochSecond(Math.floorDiv(nanos, NANOS_PER_SECOND), Math.floorMod(nanos, NANOS_PER_SECOND));
    }

    private static @Nullable Instant instantOrNull(long nanos) {
        return nanos == 0 ? null : instant(nanos);
    }
}
