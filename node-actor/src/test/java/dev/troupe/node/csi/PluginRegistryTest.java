package dev.troupe.node.csi;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.node.csi.proto.InfoRequest;
import dev.troupe.node.csi.proto.NodeGetCapabilitiesRequest;
import dev.troupe.node.csi.proto.NodeGetCapabilitiesResponse;
import dev.troupe.node.csi.proto.NodeGetInfoRequest;
import dev.troupe.node.csi.proto.NodeGetInfoResponse;
import dev.troupe.node.csi.proto.NodeGrpc;
import dev.troupe.node.csi.proto.NodePublishVolumeRequest;
import dev.troupe.node.csi.proto.NodePublishVolumeResponse;
import dev.troupe.node.csi.proto.NodeServiceCapability;
import dev.troupe.node.csi.proto.PluginInfo;
import dev.troupe.node.csi.proto.RegistrationGrpc;
import dev.troupe.node.csi.proto.RegistrationStatus;
import dev.troupe.node.csi.proto.RegistrationStatusResponse;
import dev.troupe.node.csi.proto.Topology;
import dev.troupe.node.csi.proto.VolumeCapability.AccessMode;
import dev.troupe.protocol.volume.KubeletPaths;
import dev.troupe.protocol.volume.csi.CsiDriver;
import dev.troupe.protocol.volume.csi.CsiVolume;
import io.grpc.Server;
import io.grpc.Status;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerDomainSocketChannel;
import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@SuppressWarnings("NullAway.Init") // JUnit sets the folder before each test
class PluginRegistryTest {
    @TempDir
    Path folder;

    private final EventLoopGroup threads = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
    private final List<Map<String, NodeOfDriver>> published = new ArrayList<>();
    private final List<RegistrationStatus> told = new ArrayList<>();
    private final List<NodePublishVolumeRequest> requests = new ArrayList<>();
    private PluginRegistry registry;
    private Server server;
    private volatile Status status = Status.INTERNAL;

    @BeforeEach
    void start() throws IOException {
        KubeletPaths paths = new KubeletPaths(folder, folder);
        registry = new PluginRegistry(paths, drivers -> published.add(Map.copyOf(drivers)));
        Files.createDirectories(paths.registry());
        server = NettyServerBuilder.forAddress(UnixDomainSocketAddress.of(socket()))
                .channelType(NioServerDomainSocketChannel.class)
                .bossEventLoopGroup(threads)
                .workerEventLoopGroup(threads)
                .addService(new Registrar())
                .addService(new Driver())
                .build()
                .start();
    }

    @AfterEach
    void stop() {
        server.shutdownNow();
        threads.shutdownGracefully();
    }

    private Path socket() {
        return folder.resolve("plugins_registry/disk.sock");
    }

    private final class Registrar extends RegistrationGrpc.RegistrationImplBase {
        @Override
        public void getInfo(InfoRequest request, StreamObserver<PluginInfo> reply) {
            reply.onNext(PluginInfo.newBuilder()
                    .setType("CSIPlugin")
                    .setName("disk.example.com")
                    .setEndpoint("/var/lib/kubelet/plugins_registry/disk.sock")
                    .addSupportedVersions("1.0.0")
                    .build());
            reply.onCompleted();
        }

        @Override
        public void notifyRegistrationStatus(
                RegistrationStatus request, StreamObserver<RegistrationStatusResponse> reply) {
            told.add(request);
            reply.onNext(RegistrationStatusResponse.getDefaultInstance());
            reply.onCompleted();
        }
    }

    private final class Driver extends NodeGrpc.NodeImplBase {
        @Override
        public void nodeGetInfo(NodeGetInfoRequest request, StreamObserver<NodeGetInfoResponse> reply) {
            reply.onNext(NodeGetInfoResponse.newBuilder()
                    .setNodeId("host-7")
                    .setMaxVolumesPerNode(3)
                    .setAccessibleTopology(Topology.newBuilder().putSegments("example.com/rack", "r1"))
                    .build());
            reply.onCompleted();
        }

        @Override
        public void nodeGetCapabilities(
                NodeGetCapabilitiesRequest request, StreamObserver<NodeGetCapabilitiesResponse> reply) {
            reply.onNext(NodeGetCapabilitiesResponse.newBuilder()
                    .addCapabilities(NodeServiceCapability.newBuilder()
                            .setRpc(NodeServiceCapability.RPC
                                    .newBuilder()
                                    .setType(NodeServiceCapability.RPC.Type.STAGE_UNSTAGE_VOLUME)))
                    .build());
            reply.onCompleted();
        }

        @Override
        public void nodePublishVolume(
                NodePublishVolumeRequest request, StreamObserver<NodePublishVolumeResponse> reply) {
            requests.add(request);
            reply.onError(status.withDescription("disk full").asRuntimeException());
        }
    }

    @Test
    void aDriverIsRegisteredWhileItsSocketExists() throws IOException {
        registry.look();
        assertThat(told)
                .containsExactly(RegistrationStatus.newBuilder()
                        .setPluginRegistered(true)
                        .build());
        assertThat(published)
                .containsExactly(
                        Map.of("disk.example.com", new NodeOfDriver("host-7", 3, Map.of("example.com/rack", "r1"))));
        CsiDriver driver = registry.find("disk.example.com").orElseThrow();
        assertThat(driver.has(CsiDriver.Ability.STAGE)).isTrue();
        assertThat(driver.has(CsiDriver.Ability.EXPAND)).isFalse();

        CsiVolume volume = new CsiVolume(
                "vol-1",
                "ReadWriteOncePod",
                false,
                "ext4",
                List.of("noatime"),
                null,
                Map.of("a", "b"),
                Map.of(),
                Map.of());
        assertThatThrownBy(() -> driver.publish(volume, "/staging", "/target", true))
                .hasMessage("rpc error: code = INTERNAL desc = disk full")
                .isInstanceOfSatisfying(
                        CsiDriver.Refusal.class,
                        refusal -> assertThat(refusal.isVolumeUnknown()).isFalse());
        status = Status.NOT_FOUND;
        assertThatThrownBy(() -> driver.publish(volume, "/staging", "/target", true))
                .isInstanceOfSatisfying(
                        CsiDriver.Refusal.class,
                        refusal -> assertThat(refusal.isVolumeUnknown()).isTrue());
        status = Status.ABORTED;
        assertThatThrownBy(() -> driver.publish(volume, "/staging", "/target", true))
                .as("an earlier call may still run")
                .isExactlyInstanceOf(IOException.class);
        assertThat(requests.getFirst().getVolumeCapability().getMount().getMountFlagsList())
                .containsExactly("noatime");
        assertThat(requests.getFirst().getVolumeCapability().getAccessMode().getMode())
                .as("the driver does not know the newer modes")
                .isEqualTo(AccessMode.Mode.SINGLE_NODE_WRITER);

        registry.look();
        assertThat(told).as("registered once").hasSize(1);
        Files.delete(socket());
        registry.look();
        assertThat(registry.find("disk.example.com")).isEmpty();
        assertThat(published.getLast()).isEmpty();
    }

    @Test
    void otherFilesAreNoDrivers() throws IOException {
        Files.createFile(folder.resolve("plugins_registry/other.sock"));
        registry.look();
        assertThat(registry.find("disk.example.com")).isPresent();
    }
}
