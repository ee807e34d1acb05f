package dev.troupe.node.dra;

import dev.troupe.node.csi.proto.InfoRequest;
import dev.troupe.node.csi.proto.PluginInfo;
import dev.troupe.node.csi.proto.RegistrationGrpc;
import dev.troupe.node.csi.proto.RegistrationStatus;
import dev.troupe.node.csi.proto.RegistrationStatusResponse;
import dev.troupe.node.dra.proto.Claim;
import dev.troupe.node.dra.proto.DRAPluginGrpc;
import dev.troupe.node.dra.proto.DRAResourceHealthGrpc;
import dev.troupe.node.dra.proto.Device;
import dev.troupe.node.dra.proto.NodePrepareResourceResponse;
import dev.troupe.node.dra.proto.NodePrepareResourcesRequest;
import dev.troupe.node.dra.proto.NodePrepareResourcesResponse;
import dev.troupe.node.dra.proto.NodeUnprepareResourceResponse;
import dev.troupe.node.dra.proto.NodeUnprepareResourcesRequest;
import dev.troupe.node.dra.proto.NodeUnprepareResourcesResponse;
import dev.troupe.node.dra.proto.NodeWatchResourcesRequest;
import dev.troupe.node.dra.proto.NodeWatchResourcesResponse;
import io.grpc.MethodDescriptor;
import io.grpc.Server;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.ServerCalls;
import io.grpc.stub.StreamObserver;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.socket.nio.NioServerDomainSocketChannel;
import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;

/** A DRA driver on real sockets. Each claim gets the devices a and b, for the requests of these names. */
final class FakeDriver {
    enum Mood {
        WORKS,
        FAILS,
        HANGS,
        OMITS,
        NONSENSE
    }

    final List<String> calls = new CopyOnWriteArrayList<>();
    final List<RegistrationStatus> told = new CopyOnWriteArrayList<>();
    final CompletableFuture<StreamObserver<NodeWatchResourcesResponse>> health = new CompletableFuture<>();
    volatile Mood mood = Mood.WORKS;

    private final EventLoopGroup threads;
    private final String version;
    private final PluginInfo info;
    private final Map<Path, Server> servers = new ConcurrentHashMap<>();

    /** @param endpoint empty if the socket of its registration serves everything */
    FakeDriver(EventLoopGroup threads, String name, String version, String endpoint) {
        this.threads = threads;
        this.version = version;
        this.info = PluginInfo.newBuilder()
                .setType("DRAPlugin")
                .setName(name)
                .setEndpoint(endpoint)
                .addSupportedVersions(version + ".DRAPlugin")
                .addSupportedVersions("v1alpha1.DRAResourceHealth")
                .build();
    }

    void listen(Path socket) throws IOException {
        Files.deleteIfExists(socket);
        String service = "k8s.io.kubelet.pkg.apis.dra." + version + ".DRAPlugin";
        servers.put(
                socket,
                NettyServerBuilder.forAddress(UnixDomainSocketAddress.of(socket))
                        .channelType(NioServerDomainSocketChannel.class)
                        .bossEventLoopGroup(threads)
                        .workerEventLoopGroup(threads)
                        .addService(new Registrar())
                        .addService(new Health())
                        .addService(ServerServiceDefinition.builder(service)
                                .addMethod(
                                        in(service, DRAPluginGrpc.getNodePrepareResourcesMethod()),
                                        ServerCalls.asyncUnaryCall(this::prepare))
                                .addMethod(
                                        in(service, DRAPluginGrpc.getNodeUnprepareResourcesMethod()),
                                        ServerCalls.asyncUnaryCall(this::unprepare))
                                .build())
                        .build()
                        .start());
    }

    private static <Q, A> MethodDescriptor<Q, A> in(String service, MethodDescriptor<Q, A> method) {
        return method.toBuilder()
                .setFullMethodName(service + "/" + method.getBareMethodName())
                .build();
    }

    /** Its sockets stay. */
    void crash() throws InterruptedException {
        for (Server server : servers.values()) {
            server.shutdownNow().awaitTermination();
        }
    }

    void leave() throws IOException, InterruptedException {
        crash();
        for (Path socket : servers.keySet()) {
            Files.deleteIfExists(socket);
        }
    }

    private void prepare(NodePrepareResourcesRequest request, StreamObserver<NodePrepareResourcesResponse> reply) {
        NodePrepareResourcesResponse.Builder response = NodePrepareResourcesResponse.newBuilder();
        for (Claim claim : request.getClaimsList()) {
            calls.add("prepare " + claim.getNamespace() + "/" + claim.getName());
            if (mood != Mood.OMITS) {
                response.putClaims(
                        claim.getUid(),
                        NodePrepareResourceResponse.newBuilder()
                                .addDevices(device(claim, "a"))
                                .addDevices(device(claim, "b"))
                                .build());
            }
        }
        answer(reply, response.build());
    }

    private Device device(Claim claim, String name) {
        return Device.newBuilder()
                .addRequestNames(name)
                .setPoolName("pool")
                .setDeviceName(name)
                .addCdiDeviceIds(mood == Mood.NONSENSE ? "../what" : "example.com/gpu=" + claim.getName() + "-" + name)
                .build();
    }

    private void unprepare(
            NodeUnprepareResourcesRequest request, StreamObserver<NodeUnprepareResourcesResponse> reply) {
        NodeUnprepareResourcesResponse.Builder response = NodeUnprepareResourcesResponse.newBuilder();
        for (Claim claim : request.getClaimsList()) {
            calls.add("unprepare " + claim.getNamespace() + "/" + claim.getName());
            if (mood != Mood.OMITS) {
                response.putClaims(claim.getUid(), NodeUnprepareResourceResponse.getDefaultInstance());
            }
        }
        answer(reply, response.build());
    }

    private <T> void answer(StreamObserver<T> reply, T response) {
        if (mood == Mood.FAILS) {
            reply.onError(Status.UNKNOWN.withDescription("injected error").asException());
        } else if (mood != Mood.HANGS) {
            reply.onNext(response);
            reply.onCompleted();
        }
    }

    private final class Registrar extends RegistrationGrpc.RegistrationImplBase {
        @Override
        public void getInfo(InfoRequest request, StreamObserver<PluginInfo> reply) {
            reply.onNext(info);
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

    private final class Health extends DRAResourceHealthGrpc.DRAResourceHealthImplBase {
        @Override
        public void nodeWatchResources(
                NodeWatchResourcesRequest request, StreamObserver<NodeWatchResourcesResponse> reply) {
            health.complete(reply);
        }
    }
}
