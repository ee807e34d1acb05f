package dev.troupe.persistence.history;

import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * When the names of a collection were in use: from the first row of each to its last one, or for ever if its object still
 * existed. A name is only the revision of its last row here, so that a million need 16 MB. Immutable.
 */
final class Lifetimes {
    private final long head;
    private final long[] firsts;

    /** Negative for names whose object existed at the head. */
    private final long[] lasts;

    private Lifetimes(long head, long[] firsts, long[] lasts) {
        this.head = head;
        this.firsts = firsts;
        this.lasts = lasts;
    }

    /** Collects the names. */
    static final class Builder {
        private final LongStream.Builder firsts = LongStream.builder();
        private final LongStream.Builder lasts = LongStream.builder();

        void add(long first, long last, boolean exists) {
            firsts.add(first);
            lasts.add(exists ? -last : last);
        }

        /** @param head the revision at which the names were read */
        Lifetimes build(long head) {
            return new Lifetimes(head, firsts.build().toArray(), lasts.build().toArray());
        }
    }

    /** The last revision about which it knows. */
    long head() {
        return head;
    }

    int size() {
        return firsts.length;
    }

    /** The last rows of the names that may have had an object at a revision. */
    long[] at(long revision) {
        return IntStream.range(0, size())
                .filter(i -> firsts[i] <= revision && (lasts[i] < 0 || lasts[i] > revision))
                .mapToLong(i -> Math.abs(lasts[i]))
                .toArray();
    }
}
