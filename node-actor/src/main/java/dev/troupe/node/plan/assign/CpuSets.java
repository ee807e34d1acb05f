package dev.troupe.node.plan.assign;

import java.util.Collection;
import java.util.SortedSet;
import java.util.StringJoiner;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Sets of CPUs in the kernel's notation, as {@code 0-3,5}. */
public final class CpuSets {
    private static final Pattern RANGE = Pattern.compile("(\\d{1,4})(?:-(\\d{1,4}))?");

    private CpuSets() {}

    /** @throws IllegalArgumentException if it is no such list */
    public static SortedSet<Integer> parse(String text) {
        SortedSet<Integer> cpus = new TreeSet<>();
        for (String part : text.isBlank() ? new String[0] : text.split(",", -1)) {
            Matcher range = RANGE.matcher(part.strip());
            int first = range.matches() ? Integer.parseInt(range.group(1)) : -1;
            int last = first < 0 || range.group(2) == null ? first : Integer.parseInt(range.group(2));
            if (first < 0 || last < first) {
                throw new IllegalArgumentException("\"" + text + "\" is not a list of CPUs such as 0-1,4");
            }
            for (int cpu = first; cpu <= last; cpu++) {
                cpus.add(cpu);
            }
        }
        return cpus;
    }

    public static String text(Collection<Integer> cpus) {
        SortedSet<Integer> sorted = new TreeSet<>(cpus);
        StringJoiner text = new StringJoiner(",");
        for (int first : sorted) {
            if (!sorted.contains(first - 1)) {
                int last = first;
                while (sorted.contains(last + 1)) {
                    last++;
                }
                text.add(first == last ? Integer.toString(first) : first + "-" + last);
            }
        }
        return text.toString();
    }
}
