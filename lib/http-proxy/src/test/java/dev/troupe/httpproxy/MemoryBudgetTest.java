package dev.troupe.httpproxy;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class MemoryBudgetTest {
    private final MemoryBudget budget = new MemoryBudget(100);
    private final List<String> evicted = new ArrayList<>();

    private MemoryBudget.Share hold(String site, String client, int bytes) {
        MemoryBudget.Share share = budget.open(client, () -> evicted.add(client + " at " + site));
        share.assign(site, client);
        share.resize(bytes);
        return share;
    }

    @Test
    void aSiteWithManySmallClientsPaysForALargeNewcomer() {
        IntStream.range(0, 9).forEach(i -> hold("hanging", "client" + i, 10));
        hold("shop", "buyer", 30);
        assertThat(evicted).containsExactly("client0 at hanging", "client1 at hanging");
    }

    @Test
    void aClientPaysThatSpreadsOverManySites() {
        hold("shop", "buyer", 30);
        IntStream.range(0, 8).forEach(i -> hold("site" + i, "greedy", 10));
        assertThat(evicted).containsExactly("greedy at site0");
    }

    @Test
    void aSitesLargestClientPaysAndNotItsLargestRequest() {
        hold("shop", "buyer", 30);
        IntStream.range(0, 8).forEach(_ -> hold("shop", "greedy", 10));
        assertThat(evicted).containsExactly("greedy at shop");
    }

    @Test
    void aClosedShareHoldsNothing() {
        MemoryBudget.Share share = hold("shop", "greedy", 200);
        share.close();
        share.resize(50);
        hold("shop", "buyer", 100);
        assertThat(evicted).containsExactly("greedy at shop");
        hold("blog", "reader", 1);
        assertThat(evicted).endsWith("buyer at shop");
    }
}
