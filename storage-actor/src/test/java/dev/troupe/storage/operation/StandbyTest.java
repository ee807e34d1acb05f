package dev.troupe.storage.operation;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.ResourceKey;
import dev.troupe.protocol.node.NodeKeys;
import dev.troupe.protocol.volume.copy.VolumeArchive;
import dev.troupe.protocol.volume.copy.VolumeCopy;
import dev.troupe.protocol.volume.copy.VolumeForm;
import dev.troupe.protocol.volume.copy.VolumePolicy;
import dev.troupe.protocol.volume.operation.VolumeOperation.Type;
import dev.troupe.storage.copies.plan.CopyRefusal;
import dev.troupe.storage.plan.VolumeContent;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StandbyTest {
    private final OperatedCluster cluster = new OperatedCluster();
    private VolumeCopy standby;
    private String third;

    @BeforeEach
    void keepAStandby() {
        policy("data", "10s");
        standby = cluster.copies().getFirst();
        third = standby.node().equals("n2") ? "n3" : "n2";
        cluster.annotate(OperatedCluster.node("n3"), VolumeArchive.ANNOTATION, "true");
        cluster.objects.edit(
                OperatedCluster.node("n3"),
                node -> node.withObject("/metadata/labels").put(NodeKeys.CONTROL_LABEL, ""));
    }

    private void policy(String claim, String value) {
        cluster.annotate(OperatedCluster.claim(claim), VolumePolicy.STANDBY, value);
        cluster.pass(Standby.RECHECK);
    }

    private void assertKeptAsOrphan() {
        assertThat(cluster.nodes.files.get(standby.node() + "/" + standby.name()))
                .containsExactly("first");
        assertThat(cluster.copies()).map(VolumeCopy::name).hasSize(1).doesNotContain(standby.name());
    }

    @Test
    void outlivesTheRestorationOfALostVolume() {
        cluster.nodes.files.remove("n1/data");
        cluster.pass(Standby.RECHECK);
        cluster.run(Type.RESTORE);
        cluster.assertRunsOn("n1", "backup");
        assertKeptAsOrphan();
    }

    @Test
    void followsARestorationThatHasSavedTheVolume() {
        cluster.pass(Standby.RECHECK);
        cluster.run(Type.RESTORE);
        assertThat(cluster.copies()).map(VolumeCopy::name).containsExactly(standby.name());
    }

    @Test
    void outlivesThePromotionOfOlderContent() {
        cluster.fence("n1");
        cluster.pass(Standby.RECHECK);
        cluster.run(Type.PROMOTE, "nodeName", third);
        assertThat(cluster.copies()).as("after a failure").map(VolumeCopy::name).containsExactly(standby.name());
        cluster.nodes.files.put(third + "/data", List.of("old"));
        cluster.run(Type.PROMOTE, "nodeName", third);
        assertKeptAsOrphan();
    }

    @Test
    void outlivesAStartWithAnEmptyVolume() {
        cluster.nodes.files.put("n1/data", List.of());
        for (String content : List.of(VolumeContent.NEW, VolumeContent.CREATED)) {
            cluster.annotate(cluster.nodes.volume("data").key(), VolumeContent.KEY, content);
            cluster.settle();
        }
        assertKeptAsOrphan();
    }

    @Test
    void outlivesFilesThatWerePutBackByHand() {
        cluster.objects.edit(
                VolumeCopy.key(standby.name()),
                copy -> copy.withObject("/status").put("message", "node n1: " + CopyRefusal.REPLACED_BY_HAND));
        cluster.decide();
        cluster.settle();
        assertKeptAsOrphan();
    }

    @Test
    void isNotPromotedAutomaticallyOverANewerBackup() {
        ObjectNode backup =
                VolumeCopy.draft("b", VolumeCopy.Purpose.BACKUP, "n1", "data", "shop/data", VolumeForm.FILE_SYSTEM);
        backup.putObject("status")
                .put("contentTime", cluster.clock.instant().plusSeconds(3600).toString());
        cluster.objects.put(backup);
        cluster.annotate(OperatedCluster.CLASS, VolumePolicy.PROMOTE, "automatic");
        cluster.fence("n1");
        cluster.settle();
        assertThat(cluster.nodes.home("data")).isEqualTo("n1");
        assertThat(cluster.events.messages("RecoveryWaits")).isNotEmpty();
    }

    @Test
    void theCopiesOfAPodMeetOnANodeThatCanTakeThemAll() {
        cluster.addVolume("log");
        cluster.wanted.add("log");
        cluster.objects.erase(cluster.pod().key());
        cluster.settle();
        cluster.cordon("n2", true);
        cluster.cordon("n3", true);
        policy("log", "1m");
        assertThat(cluster.copies()).map(VolumeCopy::groupSize).containsExactly(1);
        cluster.cordon(third, false);
        cluster.pass(Standby.RECHECK);
        policy("data", "");
        assertThat(cluster.copies())
                .hasSize(2)
                .map(copy -> List.<Object>of(copy.node(), copy.groupName(), copy.groupSize(), copy.interval()))
                .containsOnly(List.of(third, cluster.copies().getFirst().groupName(), 2, standby.interval()));
        policy("log", "off");
        assertThat(cluster.copies()).map(VolumeCopy::groupSize).containsExactly(1);
        policy("log", "1m");
        cluster.objects.erase(OperatedCluster.claim("log"));
        cluster.pass(Standby.RECHECK);
        assertThat(cluster.copies()).map(VolumeCopy::groupSize).containsExactly(1, 1);
    }

    @Test
    void isNotDiscardedWhileItHasAnUnknownValue() {
        ResourceKey key = VolumeCopy.key(standby.name());
        cluster.objects.edit(key, copy -> copy.withObject("/spec").put("form", "Later"));
        cluster.annotate(OperatedCluster.claim("data"), VolumePolicy.STANDBY, "off");
        cluster.decide();
        assertThat(cluster.copies()).singleElement().matches(copy -> !copy.isToBeDiscarded());
        assertThat(cluster.events.messages("UnknownValue")).anyMatch(text -> text.contains("spec.form"));
    }

    @ParameterizedTest
    @CsvSource({"spec, type", "status, phase"})
    void anOperationWithAnUnknownValueIsLeftAlone(String part, String field) {
        ResourceKey key = cluster.request(Type.MOVE);
        cluster.objects.edit(key, operation -> operation.withObject("/" + part).put(field, "Later"));
        long revision = cluster.operation(key).object().revision();
        cluster.pass(Standby.RECHECK);
        assertThat(cluster.operation(key).object().revision()).isEqualTo(revision);
        assertThat(cluster.copies()).map(VolumeCopy::name).containsExactly(standby.name());
        assertThat(cluster.events.messages("UnknownValue")).anyMatch(text -> text.contains(part + "." + field));
    }
}
