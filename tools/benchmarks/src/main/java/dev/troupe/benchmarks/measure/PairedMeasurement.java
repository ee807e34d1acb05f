package dev.troupe.benchmarks.measure;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * Two measurements in turns, so that other load on the machine affects both.
 *
 * @param ours one figure for each round
 * @param others the peer's figure in the same round
 */
public record PairedMeasurement(List<Double> ours, List<Double> others) {
    /** Returns a figure. */
    @FunctionalInterface
    public interface Measurement {
        double run() throws Exception;
    }

    public PairedMeasurement {
        ours = List.copyOf(ours);
        others = List.copyOf(others);
        if (ours.isEmpty() || ours.size() != others.size()) {
            throw new IllegalArgumentException("not in turns: " + ours + " and " + others);
        }
    }

    /** Measures both in each round; their order changes from round to round. */
    public static PairedMeasurement inTurns(int rounds, Measurement our, Measurement other) throws Exception {
        List<Double> ours = new ArrayList<>();
        List<Double> others = new ArrayList<>();
        for (int round = 0; round < rounds; round++) {
            if (round % 2 == 0) {
                others.add(other.run());
                ours.add(our.run());
            } else {
                ours.add(our.run());
                others.add(other.run());
            }
        }
        return new PairedMeasurement(ours, others);
    }

    /** The median of the rounds' ratios, ours to the other's. */
    public double ratio() {
        return median(ratios());
    }

    private List<Double> ratios() {
        List<Double> ratios = new ArrayList<>();
        for (int round = 0; round < ours.size(); round++) {
            ratios.add(ours.get(round) / others.get(round));
        }
        return ratios;
    }

    /** Medians, the ratio and the range of the rounds' ratios, as {@code ours.NAME=… peer.NAME=… ratio=… (…–…)}. */
    public String line(String name) {
        List<Double> sorted = ratios().stream().sorted().toList();
        return String.format(
                Locale.ROOT,
                "ours.%1$s=%2$.2f peer.%1$s=%3$.2f ratio=%4$.3f (%5$.3f-%6$.3f)",
                name,
                median(ours),
                median(others),
                ratio(),
                sorted.getFirst(),
                sorted.getLast());
    }

    private static double median(List<Double> figures) {
        List<Double> sorted = figures.stream().sorted().toList();
        int middle = sorted.size() / 2;
        return sorted.size() % 2 == 1 ? sorted.get(middle) : (sorted.get(middle - 1) + sorted.get(middle)) / 2;
    }
}
