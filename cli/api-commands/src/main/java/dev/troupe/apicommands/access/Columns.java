package dev.troupe.apicommands.access;

import java.util.List;

/** Lays out a table. */
public final class Columns {
    private Columns() {}

    /** A line for each row, with each column as wide as its widest cell. */
    public static List<String> lines(List<String[]> rows) {
        int[] widths = new int[rows.getFirst().length];
        for (String[] row : rows) {
            for (int i = 0; i < widths.length; i++) {
                widths[i] = Math.max(widths[i], row[i].length());
            }
        }
        return rows.stream().map(row -> line(row, widths)).toList();
    }

    private static String line(String[] row, int[] widths) {
        StringBuilder line = new StringBuilder();
        for (int i = 0; i < widths.length; i++) {
            line.append(row[i]).append(" ".repeat(widths[i] - row[i].length() + 3));
        }
        return line.toString().stripTrailing();
    }
}
