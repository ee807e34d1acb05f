package dev.troupe.logarchive;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.stream.Collectors;

/**
 * Decides what is deleted when there is too little room: it takes from the largest namespace, in it from the largest
 * workload, and in that from the largest pod. Sizes between the same two powers of two count as equal, and among equals
 * the oldest loses. So neither a noisy pod nor many short-lived ones push out a smaller neighbour.
 */
final class FairShares<T> {
    private final Comparator<FairShares<T>> firstToLose = Comparator.<FairShares<T>>comparingInt(
                    group -> Long.numberOfLeadingZeros(group.bytes))
            .thenComparingLong(group -> group.oldest);

    private final PriorityQueue<FairShares<T>> groups = new PriorityQueue<>(1, firstToLose);
    private final List<Piece<T>> pieces = new ArrayList<>();
    private long bytes;
    private long oldest;

    /** @param groups the namespace, workload and pod; equally many for all pieces */
    record Piece<T>(List<String> groups, long bytes, long time, T value) {}

    private FairShares(List<Piece<T>> all, int depth) {
        if (depth == all.getFirst().groups().size()) {
            pieces.addAll(all);
            pieces.sort(Comparator.<Piece<T>>comparingLong(Piece::time).reversed());
        } else {
            all.stream()
                    .collect(Collectors.groupingBy(piece -> piece.groups().get(depth)))
                    .values()
                    .forEach(group -> groups.add(new FairShares<>(group, depth + 1)));
        }
        bytes = all.stream().mapToLong(Piece::bytes).sum();
        findOldest();
    }

    /** What to delete so that at most {@code limit} bytes remain. The size of each piece must be positive. */
    static <T> List<T> beyond(List<Piece<T>> all, long limit) {
        List<T> losers = new ArrayList<>();
        if (!all.isEmpty()) {
            FairShares<T> root = new FairShares<>(all, 0);
            while (root.bytes > Math.max(0, limit)) {
                losers.add(root.take().value());
            }
        }
        return losers;
    }

    private Piece<T> take() {
        Piece<T> taken;
        if (groups.isEmpty()) {
            taken = pieces.removeLast();
        } else {
            FairShares<T> group = groups.remove();
            taken = group.take();
            if (group.bytes > 0) {
                groups.add(group);
            }
        }
        bytes -= taken.bytes();
        findOldest();
        return taken;
    }

    /** The time of the piece that would go next. */
    private void findOldest() {
        oldest = !groups.isEmpty()
                ? groups.element().oldest
                : pieces.isEmpty() ? 0 : pieces.getLast().time();
    }
}
