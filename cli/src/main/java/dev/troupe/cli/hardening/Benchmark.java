package dev.troupe.cli.hardening;

import dev.troupe.api.Failures;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/** The rows of the CIS Kubernetes Benchmark 1.12, and their check on a node. */
public final class Benchmark {
    /** The edition of these rows. */
    public static final String EDITION = "CIS Kubernetes Benchmark 1.12";

    private static final List<BenchmarkRow> ROWS = Stream.of(
                    ControlPlaneFiles.ROWS,
                    ApiRows.ROWS,
                    AuditRows.ROWS,
                    DatabaseRows.ROWS,
                    AgentRows.ROWS,
                    RoleRows.ROWS,
                    PolicyRows.ROWS)
            .flatMap(List::stream)
            .sorted((one, other) -> Arrays.compare(number(one), number(other)))
            .toList();

    private Benchmark() {}

    /** A row and its result. */
    public record Result(String id, String title, Finding finding) {}

    private static int[] number(BenchmarkRow row) {
        return Arrays.stream(row.id().split("\\.")).mapToInt(Integer::parseInt).toArray();
    }

    /** Checks every row. */
    public static List<Result> check(NodeUnderCheck node) {
        return ROWS.stream()
                .map(row -> new Result(row.id(), row.title(), check(row, node)))
                .toList();
    }

    private static Finding check(BenchmarkRow row, NodeUnderCheck node) {
        try {
            return row.rule().check(node);
        } catch (IOException e) {
            return Finding.failed("cannot be checked: " + Failures.text(e));
        }
    }
}
