package dev.troupe.node.device;

import dev.troupe.node.adapter.UnixSocketChannel;
import dev.troupe.node.adapter.UnixSocketServer;
import dev.troupe.node.device.proto.AllocateRequest;
import dev.troupe.node.device.proto.AllocateResponse;
import dev.troupe.node.device.proto.ContainerAllocation;
import dev.troupe.node.device.proto.DeviceIds;
import dev.troupe.node.device.proto.DevicePluginGrpc;
import dev.troupe.node.device.proto.DevicePluginOptions;
import dev.troupe.node.device.proto.Empty;
import dev.troupe.node.device.proto.ListAndWatchResponse;
import dev.troupe.node.device.proto.PreferredAllocationRequest;
import dev.troupe.node.device.proto.PreferredAllocationResponse;
import dev.troupe.node.device.proto.RegisterRequest;
import dev.troupe.node.device.proto.RegistrationGrpc;
import io.grpc.CallOptions;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;

/** A device plugin on a real socket. */
final class FakePlugin extends DevicePluginGrpc.DevicePluginImplBase implements AutoCloseable {
    final List<List<String>> preStarts = new CopyOnWriteArrayList<>();
    volatile List<String> preferred = List.of();
    volatile boolean hangs;
    volatile boolean hasUnansweredCall;
    volatile String hostPath = "/var/lib/kubelet/device-plugins/lib";

    private final boolean needsPreStart;
    private final UnixSocketServer server;
    private final CompletableFuture<StreamObserver<ListAndWatchResponse>> watcher = new CompletableFuture<>();

    FakePlugin(Path socket, boolean needsPreStart) throws IOException {
        this.needsPreStart = needsPreStart;
        this.server = new UnixSocketServer(socket, this);
    }

    static void register(Path kubelet, String version, String resource, String endpoint) {
        try (UnixSocketChannel channel = new UnixSocketChannel(kubelet)) {
            // Plugins in Go send the path of the socket as the authority.
            CallOptions options = CallOptions.DEFAULT
                    .withAuthority("/var/lib/kubelet/device-plugins/kubelet.sock")
                    .withDeadlineAfter(30, TimeUnit.SECONDS);
            RegisterRequest request = RegisterRequest.newBuilder()
                    .setVersion(version)
                    .setResourceName(resource)
                    .setEndpoint(endpoint)
                    .build();
            ClientCalls.blockingUnaryCall(channel.grpc(), RegistrationGrpc.getRegisterMethod(), options, request);
        }
    }

    /** Devices whose id ends in {@code !} are unhealthy; it is not part of the id. */
    void list(String... ids) {
        ListAndWatchResponse.Builder list = ListAndWatchResponse.newBuilder();
        for (String id : ids) {
            list.addDevicesBuilder().setId(id.replace("!", "")).setHealth(id.endsWith("!") ? "Unhealthy" : "Healthy");
        }
        watcher.orTimeout(30, TimeUnit.SECONDS).join().onNext(list.build());
    }

    @Override
    public void getDevicePluginOptions(Empty request, StreamObserver<DevicePluginOptions> response) {
        answer(
                response,
                DevicePluginOptions.newBuilder()
                        .setPreStartRequired(needsPreStart)
                        .setGetPreferredAllocationAvailable(true)
                        .build());
    }

    @Override
    public void listAndWatch(Empty request, StreamObserver<ListAndWatchResponse> response) {
        watcher.complete(response);
    }

    @Override
    public void getPreferredAllocation(
            PreferredAllocationRequest request, StreamObserver<PreferredAllocationResponse> response) {
        answer(
                response,
                PreferredAllocationResponse.newBuilder()
                        .addContainers(DeviceIds.newBuilder().addAllIds(preferred))
                        .build());
    }

    @Override
    public void allocate(AllocateRequest request, StreamObserver<AllocateResponse> response) {
        if (hangs) {
            hasUnansweredCall = true;
            return;
        }
        List<String> ids = request.getContainers(0).getIdsList();
        ContainerAllocation.Builder answer = ContainerAllocation.newBuilder()
                .putEnvs("DEVICES", String.join(",", ids))
                .putAnnotations("example.com/driver", "7");
        answer.addMountsBuilder()
                .setHostPath(hostPath)
                .setContainerPath("/driver")
                .setReadOnly(true);
        for (String id : ids) {
            answer.addDevicesBuilder()
                    .setHostPath("/dev/" + id)
                    .setContainerPath("/dev/" + id)
                    .setPermissions("rw");
            answer.addCdiDevicesBuilder().setName("example.com/gpu=" + id);
        }
        answer(response, AllocateResponse.newBuilder().addContainers(answer).build());
    }

    @Override
    public void preStartContainer(DeviceIds request, StreamObserver<Empty> response) {
        preStarts.add(request.getIdsList());
        answer(response, Empty.getDefaultInstance());
    }

    private static <T> void answer(StreamObserver<T> response, T value) {
        response.onNext(value);
        response.onCompleted();
    }

    @Override
    public void close() {
        server.close();
    }
}
