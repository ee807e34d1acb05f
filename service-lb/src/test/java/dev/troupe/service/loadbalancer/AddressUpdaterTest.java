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

    /** A machine that refuses steps, as {@code keep 192.0.2.1}. */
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
            addresses.update(desired, false);
            now += BEAT.toNanos();
        }
    }

    @Test
    void retriesARefusedAddressWithABackOff() {
        host.refused.add("keep 192.0.2.1");
        beats(100, new TreeSet<>(Set.of("192.0.2.1", "192.0.2.2")));
        // After 0, 1, 3, 7 and 15 s, each at the next beat.
        assertThat(host.steps.stream().filter("keep 192.0.2.1"::equals)).hasSize(5);
        assertThat(host.steps.stream().filter("keep 192.0.2.2"::equals)).hasSize(1);
        assertThat(host.held).containsExactly("192.0.2.2");
    }

    @Test
    void anAddressThatMovesIsRemovedAtOnce() {
        beats(1, Set.of("192.0.2.1"));
        host.steps.clear();
        host.refused.add("announce 192.0.2.1");
        assertThat(addresses.update(Set.of("192.0.2.1"), true)).isTrue();
        assertThat(addresses.update(Set.of(), false)).isFalse();
        assertThat(host.steps).containsExactly("announce 192.0.2.1", "give 192.0.2.1");
    }

    @Test
    void aRefusedAnnouncementIsRepeated() {
        beats(1, Set.of("192.0.2.1"));
        host.steps.clear();
        host.refused.add("announce 192.0.2.1");
        addresses.update(Set.of("192.0.2.1"), true);
        host.refused.clear();
        beats(10, Set.of("192.0.2.1"));
        assertThat(host.steps).containsExactly("announce 192.0.2.1", "announce 192.0.2.1");
    }

    @Test
    void anAddressFromBeforeTheStartGetsALifetimeOrIsRemoved() {
        host.held.addAll(Set.of("192.0.2.1", "192.0.2.2"));
        addresses.update(Set.of("192.0.2.1"), false);
        assertThat(host.steps).containsExactly("give 192.0.2.2", "keep 192.0.2.1");
    }

    @Test
    void renewsALifetime() {
        Set<String> one = Set.of("192.0.2.1");
        for (int seconds : new int[] {15, 16, 40}) {
            addresses.update(one, false);
            now += Duration.ofSeconds(seconds).toNanos();
        }
        assertThat(host.steps).containsExactly("keep 192.0.2.1", "keep 192.0.2.1");
    }

    @Test
    void renewsManyAddressesInSeveralUpdates() {
        Set<String> many = IntStream.range(0, 12).mapToObj(i -> "192.0.2." + i).collect(Collectors.toSet());
        addresses.update(many, false);
        now += Duration.ofMinutes(1).toNanos();
        for (int renewals : new int[] {8, 4, 0}) {
            host.steps.clear();
            addresses.update(many, false);
            assertThat(host.steps).hasSize(renewals);
        }
    }
}
