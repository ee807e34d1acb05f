package dev.troupe.placement;

import dev.troupe.placement.filter.Filter;
import dev.troupe.placement.score.Score;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/**
 * Selects a node for a pod: applies the filters, then takes the best score, or a random one of the best nodes. In a
 * large cluster it examines only a sample of suitable nodes, and each time continues where it stopped. It reuses its
 * arrays; for one thread.
 */
public final class SchedulingCycle {
    /** No node is suitable. */
    public static final int NONE = -1;

    /** In clusters up to this size every node is scored. */
    static final int SMALL_CLUSTER_NODES = 100;

    private static final int LEAST_PERCENTAGE = 5;

    private final List<Filter> filters;
    private final List<Score> scores;
    private final int[] weights;
    private final int percentageOfNodesToScore;
    private final RandomGenerator random;
    private final Filter[] prepared;
    private int[] fitting = new int[16];
    private long[] marks = new long[16];
    private long[] totals = new long[16];
    private int start;
    private int concerned;

    /**
     * @param weights the weights of scores by name, where they differ from the defaults
     * @param percentageOfNodesToScore 1 to 100, or 0 for a value that depends on the size of the cluster
     */
    public SchedulingCycle(
            List<Filter> filters,
            List<Score> scores,
            Map<String, Integer> weights,
            int percentageOfNodesToScore,
            RandomGenerator random) {
        this.filters = List.copyOf(filters);
        this.prepared = filters.toArray(Filter[]::new);
        this.scores = List.copyOf(scores);
        this.weights = scores.stream()
                .mapToInt(score -> weights.getOrDefault(score.name(), score.defaultWeight()))
                .toArray();
        this.percentageOfNodesToScore = percentageOfNodesToScore;
        this.random = random;
    }

    /** The index of the selected node, or {@link #NONE}. */
    public int pick(PodInfo pod, NodeTable nodes) {
        int found = filter(pod, nodes);
        if (found == 0) {
            return NONE;
        }
        if (found == 1) {
            return fitting[0];
        }
        score(pod, nodes, found);
        return best(found);
    }

    /** The indices of all nodes that {@link #pick} could select. */
    List<Integer> equallyBest(PodInfo pod, NodeTable nodes) {
        int found = filter(pod, nodes);
        score(pod, nodes, found);
        long highest = Arrays.stream(totals, 0, found).max().orElse(0);
        return IntStream.range(0, found)
                .filter(i -> totals[i] == highest)
                .mapToObj(i -> fitting[i])
                .toList();
    }

    /** The first of these nodes that has the highest sum of scores for the pods. */
    String bestForAll(List<PodInfo> pods, NodeTable nodes, List<String> suitable) {
        grow(nodes.size());
        long[] sums = new long[suitable.size()];
        for (int i = 0; i < sums.length; i++) {
            fitting[i] = nodes.placeOf(suitable.get(i));
        }
        for (PodInfo pod : pods) {
            score(pod, nodes, sums.length);
            Arrays.setAll(sums, i -> sums[i] + totals[i]);
        }
        return suitable.get(IntStream.range(0, sums.length).reduce(0, (best, i) -> sums[i] > sums[best] ? i : best));
    }

    private void grow(int size) {
        if (fitting.length < size) {
            fitting = new int[size * 2];
            marks = new long[size * 2];
            totals = new long[size * 2];
        }
    }

    private void score(PodInfo pod, NodeTable nodes, int found) {
        Arrays.fill(totals, 0, found, 0);
        for (int i = 0; i < scores.size(); i++) {
            Score score = scores.get(i);
            if (weights[i] != 0 && score.concerns(pod, nodes)) {
                add(score.prepare(pod, nodes), weights[i], pod, nodes, found);
            }
        }
    }

    /** Whether the pod can run on the node with this index. */
    public boolean fits(PodInfo pod, NodeTable nodes, int place) {
        prepare(pod, nodes);
        return passesAll(pod, nodes, place);
    }

    private void prepare(PodInfo pod, NodeTable nodes) {
        concerned = 0;
        for (Filter filter : filters) {
            if (filter.concerns(pod, nodes)) {
                prepared[concerned++] = filter.prepare(pod, nodes);
            }
        }
    }

    private int filter(PodInfo pod, NodeTable nodes) {
        int size = nodes.size();
        grow(size);
        prepare(pod, nodes);
        int wanted = sample(size);
        int found = 0;
        int seen = 0;
        for (; seen < size && found < wanted; seen++) {
            int place = (start + seen) % size;
            if (passesAll(pod, nodes, place)) {
                fitting[found++] = place;
            }
        }
        start = size == 0 ? 0 : (start + seen) % size;
        return found;
    }

    private boolean passesAll(PodInfo pod, NodeTable nodes, int place) {
        for (int i = 0; i < concerned; i++) {
            if (!prepared[i].passes(pod, nodes, place)) {
                return false;
            }
        }
        return true;
    }

    /** How many suitable nodes are sufficient. */
    int sample(int nodes) {
        if (nodes <= SMALL_CLUSTER_NODES) {
            return nodes;
        }
        int percentage =
                percentageOfNodesToScore != 0 ? percentageOfNodesToScore : Math.max(LEAST_PERCENTAGE, 50 - nodes / 125);
        return Math.max(SMALL_CLUSTER_NODES, nodes * percentage / 100);
    }

    private void add(Score score, int weight, PodInfo pod, NodeTable nodes, int found) {
        long lowest = Long.MAX_VALUE;
        long highest = Long.MIN_VALUE;
        for (int i = 0; i < found; i++) {
            marks[i] = score.mark(pod, nodes, fitting[i]);
            lowest = Math.min(lowest, marks[i]);
            highest = Math.max(highest, marks[i]);
        }
        for (int i = 0; i < found; i++) {
            totals[i] += weight * scaled(score.scale(), marks[i], lowest, highest);
        }
    }

    private static long scaled(Score.Scale scale, long mark, long lowest, long highest) {
        return switch (scale) {
            case AS_IS -> mark;
            case HIGHEST_BEST -> highest == 0 ? 0 : mark * Score.MAX / highest;
            case RANGE -> highest == lowest ? 0 : (mark - lowest) * Score.MAX / (highest - lowest);
            case LOWEST_BEST -> highest == 0 ? Score.MAX : Score.MAX - mark * Score.MAX / highest;
        };
    }

    private int best(int found) {
        int best = 0;
        int equals = 1;
        for (int i = 1; i < found; i++) {
            if (totals[i] > totals[best]) {
                best = i;
                equals = 1;
            } else if (totals[i] == totals[best] && random.nextInt(++equals) == 0) {
                best = i;
            }
        }
        return fitting[best];
    }

    /** Why no node is suitable; call it right after {@link #pick} returned {@link #NONE}. */
    public FitError diagnose(PodInfo pod, NodeTable nodes) {
        return FitError.of(pod, nodes, filters);
    }
}
