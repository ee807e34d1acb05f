package dev.troupe.node.podresources;

import dev.troupe.node.plan.Pods;
import dev.troupe.node.pod.PodObject;
import dev.troupe.node.podresources.proto.AllocatableResourcesRequest;
import dev.troupe.node.podresources.proto.AllocatableResourcesResponse;
import dev.troupe.node.podresources.proto.ClaimResource;
import dev.troupe.node.podresources.proto.ContainerDevices;
import dev.troupe.node.podresources.proto.ContainerResources;
import dev.troupe.node.podresources.proto.DynamicResource;
import dev.troupe.node.podresources.proto.GetPodResourcesRequest;
import dev.troupe.node.podresources.proto.GetPodResourcesResponse;
import dev.troupe.node.podresources.proto.ListPodResourcesRequest;
import dev.troupe.node.podresources.proto.ListPodResourcesResponse;
import dev.troupe.node.podresources.proto.PodResources;
import dev.troupe.node.podresources.proto.PodResourcesListerGrpc;
import dev.troupe.node.port.Assignment;
import dev.troupe.node.port.PodAssignments;
import dev.troupe.protocol.object.StoredObject;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Pod;
import io.grpc.BindableService;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Tells what the containers of the pods that have not finished hold. */
final class PodResourcesService extends PodResourcesListerGrpc.PodResourcesListerImplBase {
    private final Supplier<List<StoredObject>> pods;
    private final PodAssignments assignments;

    /** The return type keeps callers from loading this class before the first client connects. */
    static BindableService create(Supplier<List<StoredObject>> pods, PodAssignments assignments) {
        return new PodResourcesService(pods, assignments);
    }

    private PodResourcesService(Supplier<List<StoredObject>> pods, PodAssignments assignments) {
        this.pods = pods;
        this.assignments = assignments;
    }

    @Override
    public void list(ListPodResourcesRequest request, StreamObserver<ListPodResourcesResponse> response) {
        response.onNext(ListPodResourcesResponse.newBuilder()
                .addAllPodResources(describe(pods.get().stream()).toList())
                .build());
        response.onCompleted();
    }

    @Override
    public void get(GetPodResourcesRequest request, StreamObserver<GetPodResourcesResponse> response) {
        String name = request.getPodName();
        String namespace = request.getPodNamespace();
        describe(pods.get().stream()
                        .filter(pod -> pod.key().name().equals(name)
                                && pod.key().namespace().equals(namespace)))
                .findFirst()
                .ifPresentOrElse(
                        pod -> {
                            response.onNext(GetPodResourcesResponse.newBuilder()
                                    .setPodResources(pod)
                                    .build());
                            response.onCompleted();
                        },
                        () -> response.onError(Status.UNKNOWN
                                .withDescription("pod " + name + " in namespace " + namespace + " not found")
                                .asRuntimeException()));
    }

    @Override
    public void getAllocatableResources(
            AllocatableResourcesRequest request, StreamObserver<AllocatableResourcesResponse> response) {
        ContainerResources all = describe("", "", assignments.allocatable());
        response.onNext(AllocatableResourcesResponse.newBuilder()
                .addAllDevices(all.getDevicesList())
                .addAllCpuIds(all.getCpuIdsList())
                .build());
        response.onCompleted();
    }

    private Stream<PodResources> describe(Stream<StoredObject> objects) {
        return objects.flatMap(PodObject::readable)
                .filter(pod -> !Pods.hasTerminalPhase(pod))
                .map(this::describe);
    }

    private PodResources describe(Pod pod) {
        String namespace = pod.getMetadata().getNamespace();
        PodResources.Builder result =
                PodResources.newBuilder().setName(pod.getMetadata().getName()).setNamespace(namespace);
        List<Assignment> assigned = assignments.assigned(pod);
        for (Container container : Pods.lasting(pod)) {
            result.addContainers(describe(namespace, container.getName(), assigned));
        }
        return result.build();
    }

    private static ContainerResources describe(String namespace, String container, List<Assignment> assigned) {
        ContainerResources.Builder result = ContainerResources.newBuilder().setName(container);
        Map<String, DynamicResource.Builder> claims = new LinkedHashMap<>();
        for (Assignment assignment : assigned) {
            if (!assignment.container().equals(container)) {
                continue;
            }
            switch (assignment) {
                case Assignment.PluginDevice device -> result.addDevices(describe(device));
                case Assignment.Cpus cpus -> cpus.ids().forEach(result::addCpuIds);
                case Assignment.ClaimDevice device ->
                    claims.computeIfAbsent(
                                    device.claim(),
                                    name -> DynamicResource.newBuilder()
                                            .setClaimName(name)
                                            .setClaimNamespace(namespace))
                            .addClaimResources(describe(device));
            }
        }
        claims.values().forEach(result::addDynamicResources);
        return result.build();
    }

    private static ContainerDevices describe(Assignment.PluginDevice device) {
        ContainerDevices.Builder result =
                ContainerDevices.newBuilder().setResourceName(device.resource()).addDeviceIds(device.id());
        device.numaNodes()
                .forEach(id -> result.getTopologyBuilder().addNodesBuilder().setId(id));
        return result.build();
    }

    private static ClaimResource describe(Assignment.ClaimDevice device) {
        ClaimResource.Builder result = ClaimResource.newBuilder()
                .setDriverName(device.driver())
                .setPoolName(device.pool())
                .setDeviceName(device.device());
        device.cdiDevices().forEach(name -> result.addCdiDevicesBuilder().setName(name));
        if (!device.shareId().isEmpty()) {
            result.setShareId(device.shareId());
        }
        return result.build();
    }
}
