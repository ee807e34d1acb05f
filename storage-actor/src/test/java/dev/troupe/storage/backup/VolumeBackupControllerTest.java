package dev.troupe.storage.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.volume.OrphanedVolume;
import dev.troupe.protocol.volume.copy.VolumeCopy;
import dev.troupe.protocol.volume.copy.VolumeCopy.Purpose;
import dev.troupe.protocol.volume.copy.VolumeForm;
import dev.troupe.protocol.volume.copy.VolumeHome;
import dev.troupe.protocol.volume.copy.VolumePolicy;
import dev.troupe.protocol.volume.operation.VolumeOperation;
import dev.troupe.storage.plan.ClaimUsers;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class VolumeBackupControllerTest extends BackedUpVolume {
    @Test
    void theOrderFollowsTheVolumeAndItsPolicy() {
        start();
        awaitLive("BACKUP c1 w1");
        VolumeCopy first = live().getFirst();
        assertThat(first.interval()).hasHours(1);

        policy("daily");
        node("w2", false, true);
        volumeOn("w2");
        awaitLive("BACKUP c1 w2");
        assertThat(copies()).map(VolumeCopy::name).containsExactly(first.name());

        policy("off");
        awaitLive();
        report(first, "phase", "Discarded");
        await().until(() -> copies().isEmpty());
        policy("5m");
        awaitLive("BACKUP c1 w2");
        assertThat(live().getFirst().name()).isNotEqualTo(first.name());

        node("c2", true, true);
        volumeOn("c2");
        awaitLive("BACKUP c2 c2");
        cluster.remove(VOLUME);
        awaitLive();
    }

    @Test
    void anotherNodeTakesOverFromOneThatStaysAway() {
        start();
        awaitLive("BACKUP c1 w1");
        node("c1", true, false);
        node("c2", true, true);

        await().until(() -> {
            clock.advance(Duration.ofMinutes(1));
            policy("1h");
            policy("2h");
            return live().stream().allMatch(copy -> copy.node().equals("c2"));
        });
        awaitLive("BACKUP c2 w1");
    }

    @Test
    void anOldBackupIsReportedWithItsCause() {
        start();
        awaitLive("BACKUP c1 w1");
        report(live().getFirst(), "message", "the target is full");
        policy("30m"); // when the VolumeCopy follows, the controller has also seen the message
        await().until(() -> live().getFirst().interval().toMinutes() == 30);
        clock.advance(Duration.ofHours(4));
        policy("1h");

        await().untilAsserted(() -> assertThat(events.messages("BackupTooOld"))
                .containsExactly("node c1 has made no backup of the volume yet: the target is full"));
    }

    @Test
    void aMachineThatHasSurvivedKeepsItsVolume() throws IOException {
        startFromBackup();
        awaitLive("FORMER w1");
        report(live().getFirst(), "phase", "Ready");

        awaitLive("BACKUP c1 w1");
        assertThat(copies()).noneMatch(copy -> copy.purpose() == Purpose.FORMER);
        assertThat(cluster.committed(Resources.VOLUME_OPERATIONS)).isEmpty();
    }

    @Test
    void aMachineWithoutTheVolumeGetsItBackBeforeTheNextBackup() throws IOException {
        startFromBackup();
        awaitLive("FORMER w1");
        report(live().getFirst(), "phase", "Lost");

        StoredObject operation = awaitRestoration();
        cluster.edit(operation.key(), tree -> Json.child(tree, "status").put("phase", "Succeeded"));
        awaitLive("BACKUP c1 w1");
    }

    @Test
    void noBackupIsRestoredWhileAnotherNodeListsTheVolume() throws IOException {
        ResourceKey other = ResourceKey.clusterScoped(Resources.NODES, "w2");
        node("w2", false, true);
        annotate(other, OrphanedVolume.KEY, "pv /volumes/pv");
        startFromBackup();
        awaitLive("FORMER w1");
        report(live().getFirst(), "phase", "Lost");
        awaitWaiting("troupe volume promote pvc/db -n default --node w2");

        annotate(other, OrphanedVolume.KEY, "unrelated /volumes/unrelated");
        awaitOperations("Restore");
    }

    @Test
    void theVolumeOfADeletedNodeIsRestored() throws IOException {
        node("w1", false, false);
        startFromBackup();
        awaitLive("FORMER w1");
        assertThat(cluster.committed(Resources.VOLUME_OPERATIONS)).isEmpty();
        cluster.remove(ResourceKey.clusterScoped(Resources.NODES, "w1"));

        assertThat(awaitRestoration().view().path("spec").toString()).contains("\"Restore\"", "\"db\"");
    }

    private void annotate(ResourceKey key, String name, String value) {
        cluster.edit(key, tree -> tree.withObject("/metadata/annotations").put(name, value));
    }

    /** Adds the claim "log" with the volume "pv2", which the last pod has used together with "db". */
    private ResourceKey secondVolume() {
        annotate(VOLUME, ClaimUsers.GROUP, "pv,pv2");
        StoredObject claim = cluster.put((ObjectNode) Json.read("""
                {"apiVersion": "v1", "kind": "PersistentVolumeClaim", "metadata": {"namespace": "default", "name": "log"},
                 "spec": {"volumeName": "pv2"}}"""));
        ObjectNode volume = cluster.existing(VOLUME).tree();
        volume.withObject("/metadata").put("name", "pv2").remove("uid");
        volume.withObject("/spec/claimRef")
                .put("name", "log")
                .put("uid", claim.header().uid());
        cluster.put(volume);
        return claim.key();
    }

    /** A standby copy on w2, whose status is of the time before the restoration. The volume's own node is gone. */
    private VolumeCopy standbyOfLost(String volume) {
        node("w2", false, true);
        cluster.find(ResourceKey.clusterScoped(Resources.NODES, "w1")).ifPresent(node -> cluster.remove(node.key()));
        ObjectNode copy =
                VolumeCopy.draft("standby-" + volume, Purpose.STANDBY, "w2", volume, "", VolumeForm.DIRECTORY);
        copy.withObject("/spec").put("intervalSeconds", 10);
        copy.putObject("status")
                .put("phase", "Ready")
                .put("contentTime", hour(1))
                .put("message", "an old failure");
        return new VolumeCopy(cluster.put(copy).view());
    }

    private static String hour(int hour) {
        return "2025-01-01T0" + hour + ":00:00Z";
    }

    private void answerBackups(int count, int hour) {
        await().until(
                        () -> live().stream()
                                .filter(copy -> !copy.sourceBackup().isEmpty())
                                .toList(),
                        all -> all.size() == count)
                .forEach(probe -> {
                    report(probe, "contentTime", hour(hour));
                    report(probe, "phase", "Ready");
                });
    }

    private void awaitWaiting(String cause) {
        await().untilAsserted(
                        () -> assertThat(events.messages("RecoveryWaits")).anyMatch(text -> text.contains(cause)));
        assertThat(cluster.committed(Resources.VOLUME_OPERATIONS)).isEmpty();
    }

    private void awaitOperations(String... types) {
        await().untilAsserted(() -> assertThat(cluster.committed(Resources.VOLUME_OPERATIONS))
                .map(each -> each.view().at("/spec/type").asText())
                .containsExactly(types));
    }

    @ParameterizedTest
    @CsvSource({"2, Promote", "4, Restore"})
    void recoveryTakesTheNewestCopyByFreshReports(int hourOfBackup, String type) throws IOException {
        VolumeCopy standby = standbyOfLost("pv");
        startFromBackup();
        awaitWaiting("w2 has not reported");
        report(standby, "contentTime", hour(3));
        report(standby, "message", "w1 is gone");
        answerBackups(1, hourOfBackup);
        awaitOperations(type);
        awaitLive("STANDBY w2");
    }

    @Test
    void recoveryWaitsForTheStandbysNodeUntilThatIsDeleted() throws IOException {
        standbyOfLost("pv");
        node("w2", false, false);
        startFromBackup();
        awaitWaiting("delete its Node");
        cluster.remove(ResourceKey.clusterScoped(Resources.NODES, "w2"));
        awaitOperations("Restore");
    }

    @Test
    void theVolumesOfAPodComeBackInTheSameWay() {
        secondVolume();
        standbyOfLost("pv");
        cluster.committed(Resources.PERSISTENT_VOLUMES)
                .forEach(volume ->
                        annotate(volume.key(), VolumeHome.IN_DOUBT, volume.key().name()));
        start();
        answerBackups(2, 0);
        awaitWaiting("all volumes of its pods");
        standbyOfLost("pv2");
        awaitOperations("Promote", "Promote");
    }

    @Test
    void noVolumeIsRestoredBesideOneThatHasSurvived() {
        secondVolume();
        annotate(VOLUME, VolumeHome.IN_DOUBT, "restore");
        start();
        awaitLive("FORMER w1");
        report(live().getFirst(), "phase", "Lost");
        awaitWaiting("still has another volume");
    }

    @Test
    void aDirectoryIsBackedUpApartFromAVolumeThatCanBeFrozen() {
        secondVolume();
        cluster.edit(
                VOLUME,
                tree -> tree.withObject("/spec/csi/volumeAttributes")
                        .put("local.troupe.dev/size-limit", "file-system"));
        start();
        await().untilAsserted(
                        () -> assertThat(live()).map(VolumeCopy::groupName).containsExactly("", ""));
    }

    @Test
    void noVolumeIsBackedUpAloneWhileAnotherOfItsPodIsRestored() {
        secondVolume();
        start();
        await().until(() -> live().size() == 2);
        cluster.put(VolumeOperation.draft(
                new ResourceKey(Resources.VOLUME_OPERATIONS, "default", "a"), VolumeOperation.Type.RESTORE, "db"));
        awaitLive();
    }

    @Test
    void theBackupsOfAPodAreOneGroupUntilAClaimLeaves() {
        node("c2", true, true);
        ResourceKey log = secondVolume();
        annotate(log, VolumePolicy.BACKUP, "5m");
        start();
        await().until(() -> live().size() == 2);
        assertThat(live())
                .map(copy -> List.<Object>of(copy.node(), copy.groupName(), copy.groupSize(), copy.interval()))
                .containsOnly(
                        List.of(live().getFirst().node(), live().getFirst().groupName(), 2, Duration.ofMinutes(5)));
        annotate(log, VolumePolicy.BACKUP, "off");
        await().untilAsserted(
                        () -> assertThat(live()).map(VolumeCopy::groupName).containsExactly(""));
    }

    @ParameterizedTest
    @CsvSource({"Of, 1h, 1", "1w, 1h, 1", "'', 1h, 1", "daily, off, 24", "daily, weekly, 24"})
    void aMistypedIntervalStillGivesBackups(String ofClaim, String ofClass, int hours) {
        policy(ofClaim);
        annotate(ResourceKey.clusterScoped(Resources.STORAGE_CLASSES, "standard"), VolumePolicy.BACKUP, ofClass);
        start();
        awaitLive("BACKUP c1 w1");
        assertThat(live().getFirst().interval()).hasHours(hours);
    }

    @Test
    void anEphemeralClaimMustAskForBackupsItself() {
        start();
        awaitLive("BACKUP c1 w1");
        cluster.edit(
                CLAIM, claim -> claim.withArray("/metadata/ownerReferences").add(Json.read("""
                {"apiVersion": "v1", "kind": "Pod", "name": "p", "uid": "u", "controller": true}""")));
        awaitLive();
        policy("1h");
        awaitLive("BACKUP c1 w1");
    }

    @Test
    void anOrderStaysWhenTheVolumesNodeGetsATarget() {
        start();
        awaitLive("BACKUP c1 w1");
        node("w1", true, true);
        policy("2h");
        await().until(() -> live().getFirst().interval().toHours() == 2);
        assertThat(copies()).map(VolumeCopy::node).containsExactly("c1");
    }

    @Test
    void aPauseIsToldOnTheClaim() {
        start();
        awaitLive("BACKUP c1 w1");
        report(live().getFirst(), "pauseMillis", "2200");
        await().untilAsserted(() ->
                assertThat(events.messages("CopyPausesWrites")).anyMatch(text -> text.contains("2200 ms")));
    }

    @Test
    void aCopyOfAnUnknownPurposeIsNotDiscardedLikeAProbe() {
        var copy = VolumeCopy.draft("probe-1-a", Purpose.SNAPSHOT, "c1", "pv", "default/db", VolumeForm.DIRECTORY);
        copy.withObject("/spec").put("purpose", "Later");
        cluster.put(copy);
        start();
        await().until(() -> !events.messages("UnknownValue").isEmpty());
        awaitLive("UNKNOWN c1");
    }

    @Test
    void aRestoredVolumeIsInDoubtAlsoBesideAnUnknownCopy() throws IOException {
        var copy = VolumeCopy.draft("later-1-a", Purpose.SNAPSHOT, "c1", "pv", "default/db", VolumeForm.DIRECTORY);
        copy.withObject("/spec").put("purpose", "Later");
        cluster.put(copy);
        startFromBackup();
        await().until(() -> !cluster.existing(VOLUME)
                .metadata()
                .annotation(VolumeHome.IN_DOUBT)
                .isEmpty());
        assertThat(live()).map(VolumeCopy::purpose).containsExactlyInAnyOrder(Purpose.BACKUP, Purpose.UNKNOWN);
    }
}
