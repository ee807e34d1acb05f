package dev.troupe.node.plan.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.node.plan.PodWorkerState;
import dev.troupe.node.plan.Scene;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Quantity;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class PodAdmissionTest {
    private static final Map<String, Quantity> ALLOCATABLE =
            Map.of("cpu", new Quantity("2"), "memory", new Quantity("1Gi"), "pods", new Quantity("2"));

    private static Pod pod(String resources, String more) {
        return new Scene("\"containers\":[{\"name\":\"a\",\"image\":\"a\",\"resources\":{\"requests\":{" + resources
                        + "}}}]" + more)
                .typed();
    }

    private static String reason(Pod pod, Pod... others) {
        PodWorkerState.Rejection rejection =
                PodAdmission.check(pod, List.of(others), "node-1", Map.of("disk", "ssd", "rank", "5"), ALLOCATABLE);
        return rejection == null ? "" : rejection.reason();
    }

    @Test
    void takesWhatFits() {
        assertThat(reason(pod("\"cpu\":\"1500m\"", ""), pod("\"cpu\":\"500m\"", "")))
                .isEmpty();
    }

    @Test
    void countsWhatOthersTake() {
        assertThat(PodAdmission.check(
                        pod("\"cpu\":\"1600m\"", ""), List.of(pod("\"cpu\":\"500m\"", "")), "n", Map.of(), ALLOCATABLE))
                .isEqualTo(new PodWorkerState.Rejection(
                        "OutOfcpu",
                        "Node didn't have enough resource: cpu, requested: 1600, used: 500, capacity: 2000"));
        assertThat(reason(pod("\"memory\":\"2Gi\"", ""))).isEqualTo("OutOfmemory");
        assertThat(reason(pod("", ""), pod("", ""), pod("", ""))).isEqualTo("OutOfpods");
    }

    @Test
    void initContainersCountOnlyWhileTheyRun() {
        String init =
                ",\"initContainers\":[{\"name\":\"i\",\"image\":\"i\",\"resources\":{\"requests\":{\"cpu\":\"%s\"}}}]";
        assertThat(reason(pod("\"cpu\":\"1500m\"", init.formatted("2")))).isEmpty();
        assertThat(reason(pod("\"cpu\":\"100m\"", init.formatted("2100m")))).isEqualTo("OutOfcpu");
    }

    @Test
    void sidecarsCountBesideTheContainers() {
        String sidecar = ",\"initContainers\":[{\"name\":\"i\",\"image\":\"i\",\"restartPolicy\":\"Always\","
                + "\"resources\":{\"requests\":{\"cpu\":\"600m\"}}}]";
        assertThat(reason(pod("\"cpu\":\"1500m\"", sidecar))).isEqualTo("OutOfcpu");
    }

    @Test
    void refusesPodsForOtherSystems() {
        assertThat(reason(pod("", ",\"os\":{\"name\":\"linux\"}"))).isEmpty();
        assertThat(reason(pod("", ",\"os\":{\"name\":\"windows\"}"))).isEqualTo("PodOSNotSupported");
    }

    @Test
    void asksForTheRightNode() {
        assertThat(reason(pod("", ",\"nodeSelector\":{\"disk\":\"ssd\"}"))).isEmpty();
        assertThat(reason(pod("", ",\"nodeSelector\":{\"disk\":\"hdd\"}"))).isEqualTo("NodeAffinity");
        String affinity = ",\"affinity\":{\"nodeAffinity\":{\"requiredDuringSchedulingIgnoredDuringExecution\":"
                + "{\"nodeSelectorTerms\":[{\"matchExpressions\":[{\"key\":\"rank\",\"operator\":\"%s\",\"values\":[\"4\"]}]}]}}}";
        assertThat(reason(pod("", affinity.formatted("Gt")))).isEmpty();
        assertThat(reason(pod("", affinity.formatted("Lt")))).isEqualTo("NodeAffinity");
    }

    @Test
    void scarceResourcesKeepOthersThanCriticalPodsAway() {
        Pod bestEffort = pod("", "");
        Pod burstable = pod("\"memory\":\"1Mi\"", "");
        Pod tolerant =
                pod("", ",\"tolerations\":[{\"key\":\"node.kubernetes.io/memory-pressure\",\"operator\":\"Exists\"}]");
        Pod critical = pod("", ",\"priority\":2000000000");
        List<String> memory = List.of("MemoryPressure");
        List<String> both = List.of("MemoryPressure", "DiskPressure");
        assertThat(PodAdmission.underPressure(bestEffort, List.of())).isNull();
        assertThat(PodAdmission.underPressure(bestEffort, memory))
                .isEqualTo(new PodWorkerState.Rejection("Evicted", "The node had condition: [MemoryPressure]. "));
        assertThat(PodAdmission.underPressure(burstable, memory)).isNull();
        assertThat(PodAdmission.underPressure(tolerant, memory)).isNull();
        assertThat(PodAdmission.underPressure(critical, both)).isNull();
        for (Pod pod : List.of(burstable, tolerant)) {
            assertThat(PodAdmission.underPressure(pod, both))
                    .isEqualTo(new PodWorkerState.Rejection(
                            "Evicted", "The node had condition: [MemoryPressure DiskPressure]. "));
        }
    }

    @Test
    void hostPortsAreGivenOnce() {
        Pod port = new Scene("\"containers\":[{\"name\":\"a\",\"image\":\"a\",\"ports\":[{\"containerPort\":80,"
                        + "\"hostPort\":80}]}]")
                .typed();
        assertThat(reason(port, port)).isEqualTo("NodePorts");
        assertThat(reason(port, pod("", ""))).isEmpty();
    }
}
