package dev.troupe.node.device;

import dev.troupe.api.Failures;
import dev.troupe.node.adapter.UnixSocketChannel;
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
import io.grpc.StatusRuntimeException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/** The connection to one run of a plugin. Calls block, have a time limit, and throw {@link PluginFailure}. */
final class PluginClient implements AutoCloseable {
    private final String resource;
    private final Duration timeout;
    private final UnixSocketChannel channel;
    private final DevicePluginOptions options;

    /** Waits for the socket: some plugins register before they listen. */
    PluginClient(String resource, Path socket, Duration timeout) {
        this.resource = resource;
        this.timeout = timeout;
        this.channel = new UnixSocketChannel(socket);
        try {
            this.options = call(
                    "GetDevicePluginOptions",
                    plugin -> plugin.withWaitForReady().getDevicePluginOptions(Empty.getDefaultInstance()));
        } catch (PluginFailure e) {
            channel.close();
            throw e;
        }
    }

    /** Each list has all devices. It ends or throws when the plugin goes away. */
    Iterator<ListAndWatchResponse> lists() {
        return DevicePluginGrpc.newBlockingStub(channel.grpc()).listAndWatch(Empty.getDefaultInstance());
    }

    boolean needsPreStart() {
        return options.getPreStartRequired();
    }

    /** Empty if the plugin has no preferences. */
    List<String> preferred(Collection<String> free, Collection<String> reused, int count) {
        if (!options.getGetPreferredAllocationAvailable()) {
            return List.of();
        }
        PreferredAllocationRequest request = PreferredAllocationRequest.newBuilder()
                .addContainers(PreferredAllocationRequest.Container.newBuilder()
                        .addAllAvailable(reused)
                        .addAllAvailable(free)
                        .addAllMustInclude(reused)
                        .setSize(count))
                .build();
        PreferredAllocationResponse response =
                call("GetPreferredAllocation", plugin -> plugin.getPreferredAllocation(request));
        return response.getContainersCount() == 0
                ? List.of()
                : response.getContainers(0).getIdsList();
    }

    ContainerAllocation allocate(List<String> ids) {
        AllocateRequest request = AllocateRequest.newBuilder()
                .addContainers(DeviceIds.newBuilder().addAllIds(ids))
                .build();
        AllocateResponse response = call("Allocate", plugin -> plugin.allocate(request));
        if (response.getContainersCount() == 0) {
            throw new PluginFailure(resource, "no containers return in allocation response");
        }
        return response.getContainers(0);
    }

    void preStart(List<String> ids) {
        call(
                "PreStartContainer",
                plugin -> plugin.preStartContainer(
                        DeviceIds.newBuilder().addAllIds(ids).build()));
    }

    private <T> T call(String name, Function<DevicePluginGrpc.DevicePluginBlockingStub, T> call) {
        try {
            return call.apply(DevicePluginGrpc.newBlockingStub(channel.grpc())
                    .withDeadlineAfter(timeout.toMillis(), TimeUnit.MILLISECONDS));
        } catch (StatusRuntimeException e) {
            throw new PluginFailure(resource, name + " failed: " + Failures.text(e));
        }
    }

    @Override
    public void close() {
        channel.close();
    }
}
