package dev.troupe.service.loadbalancer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.service.plan.AddressClaim;
import dev.troupe.service.port.BalancerLink;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ClaimedAddressesTest {
    private static final String ADDRESS = "192.0.2.1";
    private static final Set<String> ONE = Set.of(ADDRESS);
    private static final Set<String> NODES = Set.of("a", "b");
    private static final String FIRST = AddressAssignment.owner(ADDRESS, NODES).orElseThrow();
    private static final String SECOND = FIRST.equals("a") ? "b" : "a";
    private static final AddressClaim HOLDS = new AddressClaim(AddressClaim.HEALTHY, ONE);

    private final ClaimedAddresses first = new ClaimedAddresses(FIRST);
    private final ClaimedAddresses second = new ClaimedAddresses(SECOND);

    private static ClaimedAddresses.Decision decide(ClaimedAddresses node, Duration time) {
        return node.decide(Map.of(ADDRESS, NODES), AddressClaim.HEALTHY, time.toNanos());
    }

    @Test
    void ofTwoHoldersOneStaysAndAnnouncesAgain() {
        first.take(ONE, 0);
        second.take(ONE, 0);
        first.heard(SECOND, HOLDS, 0);
        second.heard(FIRST, HOLDS, 0);
        assertThat(decide(first, Duration.ZERO)).isEqualTo(new ClaimedAddresses.Decision(ONE, Set.of(), true));
        assertThat(decide(second, Duration.ZERO).held()).isEmpty();
    }

    @Test
    void anAddressDoesNotMoveBack() {
        second.take(ONE, 0);
        first.heard(SECOND, HOLDS, 0);
        first.take(ONE, 0);
        second.heard(FIRST, first.claim(AddressClaim.HEALTHY), 0);
        assertThat(decide(first, Duration.ZERO)).isEqualTo(new ClaimedAddresses.Decision(Set.of(), Set.of(), false));
        assertThat(decide(second, Duration.ZERO).held()).isEqualTo(ONE);
    }

    @Test
    void aStaleNodeYieldsOnlyToAHealthyOne() {
        first.take(ONE, 0);
        first.heard(SECOND, second.claim(AddressClaim.STALE), 0);
        assertThat(first.decide(Map.of(ADDRESS, NODES), AddressClaim.STALE, 0).held())
                .isEqualTo(ONE);
        first.heard(SECOND, second.claim(AddressClaim.HEALTHY), 0);
        assertThat(first.decide(Map.of(ADDRESS, NODES), AddressClaim.STALE, 0).held())
                .isEmpty();
    }

    @Test
    void aNodeWithoutAProxyYields() {
        first.take(ONE, 0);
        assertThat(first.decide(Map.of(ADDRESS, Set.of(SECOND)), AddressClaim.HEALTHY, 0)
                        .held())
                .isEmpty();
    }

    @Test
    void answersToPingsCountForOneLifetime() {
        assertThat(decide(first, Duration.ZERO).vacant()).isEqualTo(ONE);
        assertThat(decide(first, BalancerLink.LIFETIME).held()).isEmpty();
        assertThat(decide(first, BalancerLink.LIFETIME.plusSeconds(1)).held()).isEqualTo(ONE);
    }

    @Test
    void readsOnlyClaims() {
        assertThat(Set.of(HOLDS, first.claim(0)))
                .allSatisfy(claim -> assertThat(AddressClaim.read(claim.text())).contains(claim));
        assertThat(Set.of("", "troupe claim 1 ", "troupe claim 1 x ", "troupe claim 2 2 "))
                .allSatisfy(text -> assertThat(AddressClaim.read(text)).isEmpty());
    }

    @Test
    void onlyARunningHolderReleasesAnAddress() {
        assertThat(first.heard(SECOND, HOLDS, 0)).isFalse();
        assertThat(first.heard(SECOND, second.claim(AddressClaim.UNAVAILABLE), 0))
                .isTrue();
        assertThat(first.isReleased(ADDRESS)).isFalse();
        first.heard(SECOND, second.claim(AddressClaim.HEALTHY), 0);
        assertThat(first.isReleased(ADDRESS)).isTrue();
        assertThat(decide(first, Duration.ofSeconds(1)).vacant()).isEqualTo(ONE);
        assertThat(first.isReleased(ADDRESS)).isFalse();
    }

    @Test
    void aStaleNodeYieldsToOneWhosePodItDoesNotKnow() {
        Map<String, Set<String>> outdated = Map.of(ADDRESS, Set.of(FIRST));
        first.take(ONE, 0);
        first.heard(SECOND, second.claim(AddressClaim.HEALTHY), 0);
        assertThat(first.decide(outdated, AddressClaim.STALE, 0).held()).isEqualTo(ONE);
        second.heard(FIRST, first.claim(AddressClaim.STALE), 0);
        assertThat(second.decide(Map.of(ADDRESS, Set.of(SECOND)), AddressClaim.HEALTHY, 0)
                        .held())
                .isEqualTo(ONE);
        first.heard(SECOND, second.claim(AddressClaim.HEALTHY), 0);
        assertThat(first.decide(outdated, AddressClaim.STALE, 0).held()).isEmpty();
    }
}
