package dev.troupe.node.adapter;

import dev.troupe.protocol.node.StreamCheck;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;

/**
 * Matches the streams of one container's execs with the processes whose output the node has held. containerd does not tell which process
 * belongs to which stream. So each stream that ends takes the oldest finished process that has appeared after its request. If the node has
 * held every process, that leaves one for every stream. If it has missed one, a stream finds none.
 */
final class HeldExecs {
    private static final String LOSS =
            "the command has exited with 0, but the container runtime may have dropped some of its input."
                    + " The node was too busy to keep the input open, or lost its connection to the runtime";

    private final NavigableSet<Long> finished = new TreeSet<>();
    private long nextNumber;

    /** Precedes the request for an exec. */
    synchronized StreamCheck expect() {
        long first = nextNumber;
        return () -> takeFrom(first) ? Optional.empty() : Optional.of(LOSS);
    }

    /** Returns the number of a process that has just appeared. */
    synchronized long appeared() {
        return nextNumber++;
    }

    /** The output of this process was held until it had ended. */
    synchronized void finished(long number) {
        finished.add(number);
    }

    private synchronized boolean takeFrom(long first) {
        return finished.tailSet(first, true).pollFirst() != null;
    }
}
