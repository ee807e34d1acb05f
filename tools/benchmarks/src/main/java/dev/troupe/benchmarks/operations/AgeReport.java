package dev.troupe.benchmarks.operations;

import java.io.PrintStream;
import java.util.Arrays;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/** Figures over time, and which of them have not levelled off. A figure that a sample lacks counts as zero. */
final class AgeReport {
    static final int SAMPLES = 16;
    private static final int QUARTER = SAMPLES / 4;
    private static final double NOISE_FACTOR = 1.02;
    private static final double NOISE_UNITS = 0.5;

    private final Map<String, double[]> figures = new TreeMap<>();

    /** @param lines each with a number and its name */
    void add(int sample, String machine, String lines) {
        lines.lines().map(line -> line.split(" ", 2)).forEach(parts -> {
            double[] values = figures.computeIfAbsent(parts[1] + " (" + machine + ')', _ -> new double[SAMPLES]);
            values[sample] = Double.parseDouble(parts[0]);
        });
    }

    /**
     * Compares the last two quarters, because layers and the replicated log are kept for an hour. The usage is left out, because no
     * setting shortens its week. The registry's size follows the pace of the last hour, so the age of its oldest layer counts instead.
     */
    List<String> growing() {
        return figures.entrySet().stream()
                .filter(figure -> !figure.getKey().matches(".*/(pods/usage|node/registry).*"))
                .filter(figure -> {
                    DoubleSummaryStatistics third = quarter(figure.getValue(), 2);
                    DoubleSummaryStatistics last = quarter(figure.getValue(), 3);
                    return last.getMin() > third.getAverage()
                            && last.getAverage() > third.getMax() * NOISE_FACTOR + NOISE_UNITS;
                })
                .map(Map.Entry::getKey)
                .toList();
    }

    private static DoubleSummaryStatistics quarter(double[] values, int index) {
        return Arrays.stream(values, index * QUARTER, (index + 1) * QUARTER).summaryStatistics();
    }

    void print(int samples, PrintStream out) {
        figures.forEach((name, values) -> {
            Arrays.stream(values, 0, samples).forEach(value -> out.printf(Locale.ROOT, "%7.1f ", value));
            out.println(name);
        });
    }
}
