package dev.troupe.benchmarks.operations;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class AgeReportTest {
    @Test
    void namesOnlyTheFiguresThatDoNotLevelOff() {
        AgeReport report = new AgeReport();
        for (int i = 0; i < AgeReport.SAMPLES; i++) {
            report.add(i, "m1", (3 + i / 2) + " one in two periods\n" + (100 + 3 * i + i % 2 * 4) + " noisy leak");
            report.add(i, "m1", Math.min(i, 11) * 100 + " kept for an hour\n" + i % 5 * 100 + " saw");
            report.add(i, "m2", "7 constant\n" + (i == 15 ? 90 : 10) + " one peak");
            report.add(i, "m2", i + " files in /node/pods/usage\n" + i + " MiB in /node/registry/blobs");
        }
        assertThat(report.growing()).containsExactly("noisy leak (m1)", "one in two periods (m1)");
    }
}
