package dev.troupe.service.loadbalancer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.api.IpAddress;
import dev.troupe.service.port.BalancerLink;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class AddressUpdaterTest {
    private static final Duration BEAT = Duration.ofMillis(300);

    private long now;
    private final Host host = new Host();
    private final AddressUpdater addresses = new AddressUpdater(host, () -> now);

    /** A machine that refuses steps, as {@code take 192.0.2.1}. */
    private static final class Host implements BalancerLink {
        final Set<String> refused = new TreeSet<>();
        final Set<String> held = new TreeSet<>();
        final Set<String> kept = new TreeSet<>();
        final List<String> steps = new ArrayList<>();

        private void step(String step) {
            steps.add(step);
            if (refused.contains(step)) {
                throw new UncheckedIOException(new IOException("Cannot assign requested address"));
            }
        }

        @Override
        public void take(String address) {
            step("take " + address);
            held.add(address);
        }

        @Override
        public void keep(String address) {
            step("keep " + address);
            held.add(address);
            kept.add(address);
        }

        @Override
        public Set<String> kept() {
            return kept;
        }

        @Override
        public boolean answers(String address) {
            return false;
        }

        @Override
        public void passOn(String address, IpAddress former) {}

        @Override
        public void announce(String address) {
            step("announce " + address);
        }

        @Override
        public void give(String address) {
            step("give " + address);
            held.remove(address);
        }

        @Override
        public Set<String> held() {
            return new TreeSet<>(held);
        }
    }

    private void beats(int times, Set<String> desired) {
        for (int i = 0; i < times; i++) {
            addresses.update(desired, Set.of(), false);
            now += BEAT.toNanos();
        }
    }

    @Test
    void retriesARefusedAddressWithABackOff() {
        host.refused.add("take 192.0.2.1");
        beats(100, new TreeSet<>(Set.of("192.0.2.1", "192.0.2.2")));
        // After 0, 1, 3, 7 and 15 s, each at the next beat.
        assertThat(host.steps.stream().filter("take 192.0.2.1"::equals)).hasSize(5);
        assertThat(host.steps.stream().filter("take 192.0.2.2"::equals)).hasSize(1);
        assertThat(host.held).containsExactly("192.0.2.2");
    }

    @Test
    void anAddressThatMovesIsRemovedAtOnce() {
        host.held.add("192.0.2.1");
        host.refused.add("announce 192.0.2.1");
        assertThat(addresses.update(Set.of("192.0.2.1"), Set.of(), true)).isTrue();
        assertThat(addresses.update(Set.of(), Set.of(), false)).isFalse();
        assertThat(host.steps).containsExactly("announce 192.0.2.1", "give 192.0.2.1");
    }

    @Test
    void aRefusedAnnouncementIsRepeated() {
        host.held.add("192.0.2.1");
        host.refused.add("announce 192.0.2.1");
        addresses.update(Set.of("192.0.2.1"), Set.of(), true);
        host.refused.clear();
        beats(10, Set.of("192.0.2.1"));
        assertThat(host.steps).containsExactly("announce 192.0.2.1", "announce 192.0.2.1");
    }

    @Test
    void aNodeThatLeavesTriesAgainWithoutDelay() {
        host.held.add("192.0.2.1");
        host.refused.add("give 192.0.2.1");
        assertThat(addresses.update(Set.of(), Set.of(), false)).isTrue();
        host.refused.clear();
        addresses.leave();
        assertThat(host.held).isEmpty();
    }

    @Test
    void renewsALifetimeUntilTheNodeLeaves() {
        Set<String> one = Set.of("192.0.2.1");
        for (int seconds : new int[] {15, 16, 40}) {
            addresses.update(one, one, false);
            now += Duration.ofSeconds(seconds).toNanos();
        }
        addresses.leave();
        assertThat(host.steps).containsExactly("keep 192.0.2.1", "keep 192.0.2.1");
    }

    @Test
    void renewsManyAddressesInSeveralUpdates() {
        Set<String> many = IntStream.range(0, 12).mapToObj(i -> "192.0.2." + i).collect(Collectors.toSet());
        addresses.update(many, many, false);
        now += Duration.ofMinutes(1).toNanos();
        for (int renewals : new int[] {8, 4, 0}) {
            host.steps.clear();
            addresses.update(many, many, false);
            assertThat(host.steps).hasSize(renewals);
        }
    }
}
