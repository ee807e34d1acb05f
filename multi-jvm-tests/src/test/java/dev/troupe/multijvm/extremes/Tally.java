package dev.troupe.multijvm.extremes;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Counts the writes with extreme values. A run whose writes are all refused proves nothing. */
final class Tally {
    private static final int MIN_ACCEPTED_PERCENT = 25;
    private static final List<String> WAYS =
            List.of("create", "update", "merge patch", "strategic patch", "JSON patch", "apply", "growth");

    private final Set<String> acceptedKinds = new TreeSet<>();
    private final Map<String, Integer> acceptedByWay = new TreeMap<>();
    private int sent;
    private int accepted;

    synchronized void count(ServedKind kind, String way, boolean isAccepted) {
        acceptedByWay.merge(way, isAccepted ? 1 : 0, Integer::sum);
        if (way.equals(ObjectTrial.DRY_RUN)) {
            return;
        }
        sent++;
        if (isAccepted) {
            accepted++;
            acceptedKinds.add(kind.toString());
        }
    }

    synchronized void requireEnough(List<ServedKind> kinds) {
        assertThat(kinds.stream().map(ServedKind::toString).filter(kind -> !acceptedKinds.contains(kind)))
                .as("kinds of which no extreme object was accepted")
                .isEmpty();
        if (kinds.size() > 1) { // one object has too few writes
            assertThat(WAYS.stream().filter(way -> acceptedByWay.getOrDefault(way, 0) == 0))
                    .as("ways of writing by which nothing was accepted")
                    .isEmpty();
        }
        assertThat(100 * accepted / sent).as("accepted writes in percent").isGreaterThanOrEqualTo(MIN_ACCEPTED_PERCENT);
    }

    @Override
    public synchronized String toString() {
        return "%d writes, %d accepted, of %d kinds: %s".formatted(sent, accepted, acceptedKinds.size(), acceptedByWay);
    }
}
