package dev.troupe.node.csi;

import dev.troupe.node.adapter.UnixSocketChannel;
import dev.troupe.node.csi.proto.CapacityRange;
import dev.troupe.node.csi.proto.NodeExpandVolumeRequest;
import dev.troupe.node.csi.proto.NodeGetCapabilitiesRequest;
import dev.troupe.node.csi.proto.NodeGetInfoRequest;
import dev.troupe.node.csi.proto.NodeGetInfoResponse;
import dev.troupe.node.csi.proto.NodeGrpc;
import dev.troupe.node.csi.proto.NodePublishVolumeRequest;
import dev.troupe.node.csi.proto.NodeServiceCapability.RPC;
import dev.troupe.node.csi.proto.NodeStageVolumeRequest;
import dev.troupe.node.csi.proto.NodeUnpublishVolumeRequest;
import dev.troupe.node.csi.proto.NodeUnstageVolumeRequest;
import dev.troupe.node.csi.proto.VolumeCapability;
import dev.troupe.node.csi.proto.VolumeCapability.AccessMode;
import dev.troupe.node.csi.proto.VolumeCapability.BlockVolume;
import dev.troupe.node.csi.proto.VolumeCapability.MountVolume;
import dev.troupe.protocol.volume.csi.CsiDriver;
import dev.troupe.protocol.volume.csi.CsiVolume;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Collectors;

/** A CSI driver behind its socket. */
final class CsiSocket implements CsiDriver, AutoCloseable {
    /** As a kubelet: attaching a disk to a machine can take this long. */
    private static final long TIMEOUT_SECONDS = 120;

    /** After these errors the driver may still be working on the call, or on an earlier one. */
    private static final Set<Status.Code> UNCERTAIN = Set.of(
            Status.Code.CANCELLED,
            Status.Code.DEADLINE_EXCEEDED,
            Status.Code.UNAVAILABLE,
            Status.Code.RESOURCE_EXHAUSTED,
            Status.Code.ABORTED);

    private final UnixSocketChannel channel;
    private final Set<RPC.Type> abilities;
    private volatile NodeGetInfoResponse node;

    /** Connects, and asks the driver what it can do. */
    CsiSocket(Path socket) throws IOException {
        this.channel = new UnixSocketChannel(socket);
        try {
            this.node = ask(stub -> stub.nodeGetInfo(NodeGetInfoRequest.getDefaultInstance()));
            this.abilities = ask(stub -> stub.nodeGetCapabilities(NodeGetCapabilitiesRequest.getDefaultInstance()))
                    .getCapabilitiesList()
                    .stream()
                    .map(capability -> capability.getRpc().getType())
                    .collect(Collectors.toUnmodifiableSet());
        } catch (IOException e) {
            channel.close();
            throw e;
        }
    }

    /** How the driver calls this node, and what it can reach. */
    NodeGetInfoResponse node() {
        return node;
    }

    /** Asks again how many volumes this node can have; returns whether that has changed. A CSINode keeps all the rest. */
    boolean updateLimit() throws IOException {
        long before = node.getMaxVolumesPerNode();
        long limit = ask(stub -> stub.nodeGetInfo(NodeGetInfoRequest.getDefaultInstance()))
                .getMaxVolumesPerNode();
        node = node.toBuilder().setMaxVolumesPerNode(limit).build();
        return limit != before;
    }

    private <T> T ask(Function<NodeGrpc.NodeBlockingStub, T> call) throws IOException {
        try {
            return call.apply(NodeGrpc.newBlockingStub(channel.grpc())
                    .withWaitForReady()
                    .withDeadlineAfter(TIMEOUT_SECONDS, TimeUnit.SECONDS));
        } catch (StatusRuntimeException e) {
            Status status = e.getStatus();
            String message = "rpc error: code = " + status.getCode() + " desc = " + status.getDescription();
            // An error with a cause is the connection's, and not the driver's answer.
            if (UNCERTAIN.contains(status.getCode()) || status.getCause() != null) {
                throw new IOException(message, e);
            }
            throw new Refusal(
                    message,
                    switch (status.getCode()) {
                        case NOT_FOUND -> Refusal.Kind.UNKNOWN_VOLUME;
                        case INVALID_ARGUMENT, OUT_OF_RANGE -> Refusal.Kind.IMPOSSIBLE;
                        default -> Refusal.Kind.OTHER;
                    });
        }
    }

    @Override
    public boolean has(Ability ability) {
        return abilities.contains(
                switch (ability) {
                    case STAGE -> RPC.Type.STAGE_UNSTAGE_VOLUME;
                    case EXPAND -> RPC.Type.EXPAND_VOLUME;
                    case SET_GROUP -> RPC.Type.VOLUME_MOUNT_GROUP;
                });
    }

    @Override
    public void stage(CsiVolume volume, String stagingPath) throws IOException {
        ask(stub -> stub.nodeStageVolume(NodeStageVolumeRequest.newBuilder()
                .setVolumeId(volume.id())
                .setStagingTargetPath(stagingPath)
                .setVolumeCapability(capability(volume))
                .putAllPublishContext(volume.attachment())
                .putAllVolumeContext(volume.context())
                .putAllSecrets(volume.secrets())
                .build()));
    }

    @Override
    public void unstage(String volumeId, String stagingPath) throws IOException {
        ask(stub -> stub.nodeUnstageVolume(NodeUnstageVolumeRequest.newBuilder()
                .setVolumeId(volumeId)
                .setStagingTargetPath(stagingPath)
                .build()));
    }

    @Override
    public void publish(CsiVolume volume, String stagingPath, String targetPath, boolean readOnly) throws IOException {
        ask(stub -> stub.nodePublishVolume(NodePublishVolumeRequest.newBuilder()
                .setVolumeId(volume.id())
                .setStagingTargetPath(stagingPath)
                .setTargetPath(targetPath)
                .setReadonly(readOnly)
                .setVolumeCapability(capability(volume))
                .putAllPublishContext(volume.attachment())
                .putAllVolumeContext(volume.context())
                .putAllSecrets(volume.secrets())
                .build()));
    }

    @Override
    public void unpublish(String volumeId, String targetPath) throws IOException {
        ask(stub -> stub.nodeUnpublishVolume(NodeUnpublishVolumeRequest.newBuilder()
                .setVolumeId(volumeId)
                .setTargetPath(targetPath)
                .build()));
    }

    @Override
    public void expand(CsiVolume volume, String stagingPath, String volumePath, long bytes) throws IOException {
        ask(stub -> stub.nodeExpandVolume(NodeExpandVolumeRequest.newBuilder()
                .setVolumeId(volume.id())
                .setStagingTargetPath(stagingPath)
                .setVolumePath(volumePath)
                .setCapacityRange(CapacityRange.newBuilder().setRequiredBytes(bytes))
                .setVolumeCapability(capability(volume))
                .putAllSecrets(volume.secrets())
                .build()));
    }

    private VolumeCapability capability(CsiVolume volume) {
        VolumeCapability.Builder capability = VolumeCapability.newBuilder()
                .setAccessMode(AccessMode.newBuilder().setMode(mode(volume.accessMode())));
        if (volume.isBlock()) {
            return capability.setBlock(BlockVolume.getDefaultInstance()).build();
        }
        MountVolume.Builder mount =
                MountVolume.newBuilder().setFsType(volume.fileSystem()).addAllMountFlags(volume.mountOptions());
        if (volume.group() != null && has(Ability.SET_GROUP)) {
            mount.setVolumeMountGroup(Long.toString(volume.group()));
        }
        return capability.setMount(mount).build();
    }

    /** Drivers that do not distinguish one pod from several ones on a node know only the older modes. */
    private AccessMode.Mode mode(String accessMode) {
        boolean distinguishes = abilities.contains(RPC.Type.SINGLE_NODE_MULTI_WRITER);
        return switch (accessMode) {
            case "ReadWriteMany" -> AccessMode.Mode.MULTI_NODE_MULTI_WRITER;
            case "ReadOnlyMany" -> AccessMode.Mode.MULTI_NODE_READER_ONLY;
            case "ReadWriteOncePod" ->
                distinguishes ? AccessMode.Mode.SINGLE_NODE_SINGLE_WRITER : AccessMode.Mode.SINGLE_NODE_WRITER;
            default -> distinguishes ? AccessMode.Mode.SINGLE_NODE_MULTI_WRITER : AccessMode.Mode.SINGLE_NODE_WRITER;
        };
    }

    @Override
    public void close() {
        channel.close();
    }
}
