package dev.troupe.persistence.replication;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ActiveNodeTest {
    private boolean leads;
    private double othersCpu;
    private final ActiveNode node = new ActiveNode(() -> leads, () -> othersCpu);

    private void pass(int seconds, double cpu, double heap) {
        for (long millis = 0; millis < seconds * 1000L; millis += ActiveNode.REPORT_MILLIS) {
            node.report(true, cpu, heap);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "15, 0.9, 0.3, 0.1, false",
        "10, 0.9, 0.3, 0.1, true",
        "60, 1, 0.9, 0.1, true",
        "60, 0.8, 0, 0.6, true",
        "15, 0, 0, 0.8, false"
    })
    void onlyALastingShortageThatOthersCanRelieveSpreadsTheShards(
            int seconds, double cpu, double others, double heap, boolean hasRoom) {
        othersCpu = others;
        pass(seconds, cpu, heap);
        assertThat(node.hasRoom()).isEqualTo(hasRoom);
    }

    @Test
    void theShardsReturnAfterTenQuietMinutes() {
        pass(15, 1, 0);
        pass(3600, 0.7, 0);
        pass(595, 0.1, 0);
        assertThat(node.hasRoom()).isFalse();
        pass(5, 0.1, 0);
        assertThat(node.hasRoom()).isTrue();
    }

    @Test
    void aNodeWithASlowDiskWantsNeitherAllShardsNorTheLead() {
        node.diskIsSlow();
        pass(60, 0, 0);
        assertThat(node.hasRoom()).isFalse();
        assertThat(node.wantsLead()).isFalse();
    }

    @Test
    void aNodeThatHasLostTheLeadDoesNotAskForItSoon() {
        leads = true;
        pass(60, 0, 0);
        leads = false;
        pass(600, 0, 0);
        assertThat(node.wantsLead()).isFalse();
        pass(20, 0, 0);
        assertThat(node.wantsLead()).isTrue();
    }
}
