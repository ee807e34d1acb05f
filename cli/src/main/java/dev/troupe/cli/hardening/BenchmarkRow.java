package dev.troupe.cli.hardening;

import java.io.IOException;

/**
 * A row of the benchmark.
 *
 * @param id its number there
 * @param title its requirement, in a few words
 * @param rule checks whether a node fulfils it
 */
record BenchmarkRow(String id, String title, Rule rule) {

    /** Checks a node. */
    @FunctionalInterface
    interface Rule {
        Finding check(NodeUnderCheck node) throws IOException;
    }

    /** A row that does not apply to Troupe. */
    static BenchmarkRow without(String id, String title, String reason) {
        return new BenchmarkRow(id, title, node -> Finding.doesNotApply(reason));
    }

    /** A row whose result follows from Troupe's design, for every node. */
    static BenchmarkRow by(String id, String title, Finding finding) {
        return new BenchmarkRow(id, title, node -> finding);
    }
}
