package dev.troupe.storage.binder;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.protocol.controller.Controller;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.storage.plan.CsiVolumeSource;
import dev.troupe.storage.plan.MovePolicy;
import dev.troupe.storage.plan.VolumeHolder;
import dev.troupe.testkit.Builders;
import dev.troupe.testkit.InMemoryCluster;
import dev.troupe.testkit.ManualClock;
import dev.troupe.testkit.RecordedEvents;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class VolumeAttachmentControllerTest {
    private static final String DRIVER = "disk.example.com";
    private static final String DISK = "kubernetes.io/csi/disk.example.com^vol-1";
    private static final ResourceKey VOLUME = ResourceKey.clusterScoped(Resources.PERSISTENT_VOLUMES, "pv");

    private final ActorTestKit testKit = ActorTestKit.create();
    private final ManualClock clock = new ManualClock();
    private final InMemoryCluster cluster = new InMemoryCluster(clock);
    private final RecordedEvents events = new RecordedEvents();

    @BeforeEach
    void start() {
        testKit.spawn(VolumeAttachmentController.create(new Controller.Context(cluster, cluster, events, clock)));
        cluster.create(tree("""
            {"apiVersion": "v1", "kind": "PersistentVolume", "metadata": {"name": "pv"}, "spec": {
             "capacity": {"storage": "1Gi"}, "accessModes": ["ReadWriteOnce"], "storageClassName": "disks",
             "csi": {"driver": "disk.example.com", "volumeHandle": "vol-1"},
             "claimRef": {"namespace": "default", "name": "data", "uid": "u"}}}"""));
        for (String node : List.of("n1", "n2")) {
            cluster.create(Builders.node(node)
                    .with(tree -> Json.child(tree, "status")
                            .putArray("conditions")
                            .addObject()
                            .put("type", "Ready")
                            .put("status", "True")));
        }
    }

    @AfterEach
    void stop() {
        testKit.shutdownTestKit();
    }

    private static ObjectNode tree(String json) {
        return (ObjectNode) Json.read(json);
    }

    private ResourceKey pod(String name, String node) {
        return cluster.create(tree("""
                {"apiVersion": "v1", "kind": "Pod", "metadata": {"namespace": "default", "name": "%s"}, "spec": {
                 "nodeName": "%s", "containers": [{"name": "c", "image": "i"}],
                 "volumes": [{"name": "files", "persistentVolumeClaim": {"claimName": "data"}}]}}""".formatted(name, node))).key();
    }

    private static ResourceKey attachment(String node) {
        return ResourceKey.clusterScoped(
                Resources.VOLUME_ATTACHMENTS, CsiVolumeSource.attachment("vol-1", DRIVER, node));
    }

    private void awaitAttachments(String... nodes) {
        await().untilAsserted(() -> assertThat(cluster.committed(Resources.VOLUME_ATTACHMENTS))
                .extracting(StoredObject::key)
                .containsExactlyInAnyOrder(List.of(nodes).stream()
                        .map(VolumeAttachmentControllerTest::attachment)
                        .toArray(ResourceKey[]::new)));
    }

    private void setInUse(String node, String... volumes) {
        cluster.edit(ResourceKey.clusterScoped(Resources.NODES, node), tree -> {
            var inUse = Json.child(tree, "status").putArray("volumesInUse");
            List.of(volumes).forEach(inUse::add);
        });
    }

    @Test
    void aVolumeMovesWhenItsFirstNodeHasUnmountedIt() {
        ResourceKey first = pod("first", "n1");
        awaitAttachments("n1");
        cluster.edit(attachment("n1"), tree -> Json.child(tree, "status").put("attached", true));
        await().untilAsserted(() -> assertThat(events.messages("SuccessfulAttachVolume"))
                .containsExactly("AttachVolume.Attach succeeded for volume \"pv\" "));
        setInUse("n1", "kubernetes.io/csi/disk.example.com^vol-1");

        pod("second", "n2");
        await().untilAsserted(() -> assertThat(events.messages("FailedAttachVolume"))
                .first()
                .asString()
                .contains("Multi-Attach error for volume \"pv\""));
        cluster.edit(first, tree -> Json.child(tree, "status").put("phase", "Succeeded"));
        ResourceKey third = pod("third", "n1");
        cluster.remove(third);
        awaitAttachments("n1");
        setInUse("n1");
        awaitAttachments("n2");
    }

    @Test
    void podsHearWhyTheirVolumeIsNotAttached() {
        pod("first", "n1");
        awaitAttachments("n1");
        clock.advance(Duration.ofMinutes(3));
        cluster.edit(attachment("n1"), tree -> tree.withObject("/status").put("attached", false));
        await().untilAsserted(() -> assertThat(events.messages("FailedAttachVolume"))
                .singleElement()
                .asString()
                .contains("has not answered"));
        cluster.edit(
                attachment("n1"), tree -> tree.withObject("/status/attachError").put("message", "no slot"));
        await().until(() -> events.messages("FailedAttachVolume")
                .contains("AttachVolume.Attach failed for volume \"pv\" : no slot"));
    }

    @Test
    void anAttachmentThatIsNoLongerRequiredGoesWhenItsPodRuns() {
        ResourceKey first = pod("first", "n1");
        awaitAttachments("n1");
        setInUse("n1", DISK);
        attachNothing();
        awaitRefusal("second", "node n1 has it");
        assertThat(cluster.existing(attachment("n1")).header().terminating()).isFalse();

        cluster.edit(first, tree -> Json.child(tree, "status").put("phase", "Running"));
        awaitAttachments();
        awaitHolder("n1");
    }

    @ParameterizedTest
    @CsvSource({"true", "false"})
    void aMountedDiskStaysAttachedUntilItIsUnmountedWhenItsDriverNoLongerRequiresThat(boolean hasAnswered) {
        ResourceKey first = pod("first", "n1");
        awaitAttachments("n1");
        cluster.edit(attachment("n1"), tree -> {
            tree.withArray("/metadata/finalizers").add("external-attacher/disk");
            Json.child(tree, "status").put("attached", hasAnswered);
        });
        setInUse("n1", DISK);
        cluster.edit(first, tree -> Json.child(tree, "status").put("phase", "Running"));

        attachNothing();
        awaitRefusal("second", "node n1 has it");

        assertThat(cluster.existing(attachment("n1")).header().terminating()).isFalse();

        clock.advance(Duration.ofDays(1));
        awaitRefusal("third", "node n1 has it");
        assertThat(cluster.existing(attachment("n1")).header().terminating()).isFalse();

        cluster.remove(first);
        setInUse("n1");
        await().until(() -> cluster.committed(Resources.VOLUME_ATTACHMENTS).stream()
                .allMatch(left -> left.header().terminating()));
    }

    @Test
    void aNodeListsItsAttachedVolumes() {
        ResourceKey pod = pod("first", "n1");
        awaitAttachments("n1");
        cluster.edit(attachment("n1"), tree -> Json.child(tree, "status").put("attached", true));
        await().untilAsserted(
                        () -> assertThat(cluster.existing(node("n1")).tree().at("/status/volumesAttached"))
                                .hasToString("[{\"name\":\"" + DISK + "\",\"devicePath\":\"\"}]"));
        assertThat(cluster.existing(node("n2")).tree().path("status").has("volumesAttached"))
                .isFalse();

        cluster.remove(pod);

        await().until(() -> !cluster.existing(node("n1")).tree().path("status").has("volumesAttached"));
    }

    private static ResourceKey node(String name) {
        return ResourceKey.clusterScoped(Resources.NODES, name);
    }

    private void attachNothing() {
        cluster.create(tree("""
            {"apiVersion": "storage.k8s.io/v1", "kind": "CSIDriver", "metadata": {"name": "disk.example.com"},
             "spec": {"attachRequired": false}}"""));
    }

    private void createClass(String policy) {
        cluster.create(tree("""
            {"apiVersion": "storage.k8s.io/v1", "kind": "StorageClass", "provisioner": "disk.example.com",
             "metadata": {"name": "disks", "annotations": {"%s": "%s"}}}""".formatted(MovePolicy.ANNOTATION, policy)));
    }

    private void declareOutOfService(String node) {
        cluster.edit(
                node(node),
                tree -> Json.child(tree, "spec")
                        .putArray("taints")
                        .addObject()
                        .put("key", "node.kubernetes.io/out-of-service")
                        .put("effect", "NoExecute"));
    }

    private void awaitHolder(String node) {
        await().untilAsserted(() ->
                assertThat(VolumeHolder.of(cluster.existing(VOLUME).tree())).contains(node));
    }

    /** Creates a pod on n2, and waits for its event: then the controller has seen all earlier changes. */
    private void awaitRefusal(String pod, String why) {
        pod(pod, "n2");
        await().until(() -> events.all().stream()
                .anyMatch(event ->
                        event.regarding().name().equals(pod) && event.message().contains(why)));
    }

    private ResourceKey mountOnFirstNode() {
        ResourceKey pod = pod("first", "n1");
        awaitHolder("n1");
        setInUse("n1", DISK);
        return pod;
    }

    private void silenceFirstNode() {
        cluster.edit(node("n1"), tree -> ((ObjectNode) tree.at("/status/conditions/0")).put("status", "Unknown"));
    }

    @ParameterizedTest
    @CsvSource({
        "true, unmount", "true, taint", "true, deletion", "true, class",
        "false, unmount", "false, taint", "false, deletion", "false, class"
    })
    void aVolumeLeavesASilentNodeOnlyOnProof(boolean attaches, String proof) {
        if (!attaches) {
            attachNothing();
        }
        ResourceKey first = mountOnFirstNode();
        awaitAttachments(attaches ? new String[] {"n1"} : new String[0]);
        silenceFirstNode();
        cluster.remove(first);
        awaitRefusal("second", "node n1 is not ready and may still write to it");
        awaitHolder("n1");
        awaitAttachments(attaches ? new String[] {"n1"} : new String[0]);
        switch (proof) {
            case "unmount" -> setInUse("n1");
            case "taint" -> declareOutOfService("n1");
            case "deletion" -> cluster.remove(node("n1"));
            default -> createClass("pods-deleted");
        }
        awaitHolder("n2");
        awaitAttachments(attaches ? new String[] {"n2"} : new String[0]);
    }

    @Test
    void aVolumeThatRunningPodsOfSeveralNodesShareStaysTheirs() {
        attachNothing();
        ResourceKey first = pod("first", "n1");
        awaitHolder("n1");
        // As before an upgrade: both run, and the volume has no holder.
        for (ResourceKey pod : List.of(first, pod("second", "n2"))) {
            cluster.edit(pod, tree -> Json.child(tree, "status").put("phase", "Running"));
        }
        cluster.edit(VOLUME, tree -> Json.child(tree, "metadata").remove("annotations"));
        awaitHolder(VolumeHolder.EVERYBODY);
        cluster.remove(first);
        awaitHolder("n2");
    }

    @Test
    void theClassDoesNotTakeAVolumeFromAPodThatMayRun() {
        createClass("pods-deleted");
        ResourceKey first = mountOnFirstNode();
        silenceFirstNode();
        awaitRefusal("second", "node n1 is not ready");
        awaitHolder("n1");
        cluster.remove(first);
        awaitHolder("n2");
    }

    @Test
    void theTaintCountsWhenTheNodeIsSilentEvenIfItsPodIsLeft() {
        mountOnFirstNode();
        declareOutOfService("n1");
        awaitRefusal("second", "node n1 has it");
        awaitHolder("n1");
        silenceFirstNode();
        awaitAttachments("n2");
    }

    @Test
    void aMountedVolumeStaysAttachedWithoutItsPersistentVolume() {
        mountOnFirstNode();
        awaitAttachments("n1");
        ObjectNode other = cluster.existing(VOLUME).tree();
        other.putObject("metadata").put("name", "other");
        ((ObjectNode) other.at("/spec/csi")).put("volumeHandle", "vol-2");
        cluster.erase(VOLUME);
        cluster.create(other);
        ResourceKey later = ResourceKey.clusterScoped(
                Resources.VOLUME_ATTACHMENTS, CsiVolumeSource.attachment("vol-2", DRIVER, "n1"));
        await().until(() -> cluster.find(later).isPresent());
        assertThat(cluster.find(attachment("n1"))).isPresent();
        setInUse("n1");
        await().until(() -> cluster.find(attachment("n1")).isEmpty());
    }

    @Test
    void aClassMayShareVolumesThatAreNotAttached() {
        attachNothing();
        mountOnFirstNode();
        awaitRefusal("second", "node n1 has it");
        createClass("always");
        awaitHolder(VolumeHolder.EVERYBODY);
    }

    @Test
    void aNodeThatReportsWhileItLosesTheVolumeKeepsItsAttachment() {
        ResourceKey first = pod("first", "n1");
        awaitAttachments("n1");
        AtomicBoolean reported = new AtomicBoolean();
        cluster.refuse(request -> {
            if (request.key().equals(VOLUME) && !reported.getAndSet(true)) {
                setInUse("n1", DISK); // after the controller's decision, and before its write
            }
            return null;
        });
        cluster.remove(first);
        awaitHolder(VolumeHolder.NOBODY);
        awaitRefusal("second", "node n1 has it");
        assertThat(cluster.committed(Resources.VOLUME_ATTACHMENTS))
                .extracting(StoredObject::key)
                .containsExactly(attachment("n1"));
        setInUse("n1");
        awaitAttachments("n2");
    }

    @Test
    void afterAnUpgradeTheVolumeStaysWithItsRunningPod() {
        attachNothing();
        mountOnFirstNode();
        ResourceKey second = pod("second", "n2");
        cluster.edit(second, tree -> Json.child(tree, "status").put("phase", "Running"));
        setInUse("n1");
        cluster.edit(VOLUME, tree -> Json.child(tree, "metadata").remove("annotations"));
        awaitHolder("n2");
    }

    @Test
    void attachmentsOfOthersStay() {
        ResourceKey other = cluster.create(tree("""
                {"apiVersion": "storage.k8s.io/v1", "kind": "VolumeAttachment", "metadata": {"name": "mine"},
                 "spec": {"attacher": "x", "nodeName": "n1", "source": {"persistentVolumeName": "absent"}}}""")).key();
        ResourceKey pod = pod("first", "n1");
        await().untilAsserted(() ->
                assertThat(cluster.committed(Resources.VOLUME_ATTACHMENTS)).hasSize(2));
        cluster.remove(pod);
        await().untilAsserted(() -> assertThat(cluster.committed(Resources.VOLUME_ATTACHMENTS))
                .extracting(StoredObject::key)
                .containsExactly(other));
    }

    @Test
    void aDriverWithoutAttachingGetsNoAttachment() {
        ResourceKey pod = pod("first", "n1");
        awaitAttachments("n1");
        cluster.edit(pod, tree -> Json.child(tree, "status").put("phase", "Running"));
        attachNothing();
        awaitAttachments();
        cluster.remove(ResourceKey.clusterScoped(Resources.CSI_DRIVERS, DRIVER));
        awaitAttachments("n1");
        cluster.remove(pod);
        awaitAttachments();
    }
}
