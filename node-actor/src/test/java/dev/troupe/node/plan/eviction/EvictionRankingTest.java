package dev.troupe.node.plan.eviction;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.node.plan.Scene;
import dev.troupe.node.plan.eviction.EvictionRanking.Candidate;
import dev.troupe.node.plan.eviction.EvictionRanking.Shortage;
import dev.troupe.node.plan.eviction.EvictionRanking.Victim;
import io.fabric8.kubernetes.api.model.Pod;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class EvictionRankingTest {
    private static final Shortage MEMORY = new Shortage("memory", 100 << 20, 50 << 20);

    private final List<Candidate> candidates = new ArrayList<>();

    private void pod(String uid, int priority, int requestMebi, int usedMebi) {
        Pod pod = new Scene(
                        "\"priority\":" + priority + ",\"containers\":[{\"name\":\"main\",\"resources\":{\"requests\":"
                                + "{\"memory\":\"" + requestMebi + "Mi\"}}}]")
                .typed();
        pod.getMetadata().setUid(uid);
        long used = (long) usedMebi << 20;
        candidates.add(new Candidate(pod, used, Map.of("main", used)));
    }

    private String next() {
        Victim victim = EvictionRanking.first(candidates, MEMORY, Duration.ZERO).orElseThrow();
        candidates.removeIf(candidate -> candidate.pod().getMetadata().getUid().equals(victim.uid()));
        return victim.uid();
    }

    @Test
    void theRequestThenThePriorityThenTheExcessDecide() {
        pod("within", -5, 100, 90);
        pod("important", 10, 0, 500);
        pod("small", 0, 10, 20);
        pod("large", 0, 100, 300);
        pod("critical", 2_000_000_000, 0, 5000);
        assertThat(List.of(next(), next(), next(), next())).containsExactly("large", "small", "important", "within");
        assertThat(EvictionRanking.first(candidates, MEMORY, Duration.ZERO)).isEmpty();
    }

    @Test
    void processIdsAreJudgedByPriorityAndNumber() {
        pod("few", 0, 0, 1);
        pod("many", 0, 0, 2);
        pod("important", 1, 0, 3);
        Victim victim = EvictionRanking.first(candidates, new Shortage("pids", 1000, 999), Duration.ZERO)
                .orElseThrow();
        assertThat(victim.uid()).isEqualTo("many");
        assertThat(victim.message())
                .startsWith("The node was low on resource: pids. Threshold quantity: 1k, available: 999. ");
    }

    @Test
    void theMessageNamesTheAmounts() {
        pod("one", 0, 0, 200);
        assertThat(EvictionRanking.first(candidates, MEMORY, Duration.ZERO).map(Victim::message))
                .isEqualTo(
                        Optional.of("The node was low on resource: memory. Threshold quantity: 100Mi, available: 50Mi."
                                + " Container main was using 200Mi, request is 0, has larger consumption of memory. "));
    }
}
