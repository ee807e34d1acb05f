package dev.troupe.benchmarks.differences;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.Json;
import dev.troupe.benchmarks.differences.Difference.Category;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** Counts responses: the same, with known differences only ({@code known.yaml}), or different. */
public final class Report {
    private record Known(Pattern pattern, String reason) {}

    private final List<Known> known = new ArrayList<>();
    private final Map<String, List<Difference>> byReason = new LinkedHashMap<>();
    private final List<List<Difference>> unexplained = new ArrayList<>();
    private int requests;
    private int same;

    Report() throws IOException {
        for (JsonNode entry : Script.YAML.readTree(Script.resource("known.yaml"))) {
            for (String pattern : Json.texts(entry.path("patterns"))) {
                known.add(new Known(Pattern.compile(pattern), Json.text(entry, "reason")));
            }
        }
    }

    /** @param differences those of one request */
    void add(List<Difference> differences) {
        requests++;
        same += differences.isEmpty() ? 1 : 0;
        List<Difference> rest = new ArrayList<>();
        for (Difference difference : differences) {
            reason(difference)
                    .map(reason -> byReason.computeIfAbsent(reason, first -> new ArrayList<>()))
                    .orElse(rest)
                    .add(difference);
        }
        if (!rest.isEmpty()) {
            unexplained.add(rest);
        }
    }

    private Optional<String> reason(Difference difference) {
        String line = difference.toString();
        return known.stream()
                .filter(entry -> entry.pattern().matcher(line).find())
                .map(Known::reason)
                .findFirst();
    }

    /** Whether all differences are known. */
    public boolean isClean() {
        return unexplained.isEmpty();
    }

    /**
     * The differences by class, the reasons of the known ones, and at last the numbers of responses.
     *
     * @param withKnown whether to show each known difference too
     */
    public List<String> lines(boolean withKnown) {
        List<String> lines = new ArrayList<>();
        unexplained.stream()
                .flatMap(List::stream)
                .sorted(Comparator.comparing(Difference::category))
                .forEach(difference -> lines.add(difference.toString()));
        byReason.forEach((reason, differences) -> {
            lines.add("known (" + differences.size() + "): " + reason);
            if (withKnown) {
                differences.forEach(difference -> lines.add("  " + difference));
            }
        });
        StringBuilder counts = new StringBuilder("differences requests=%d same=%d known=%d different=%d"
                .formatted(requests, same, requests - same - unexplained.size(), unexplained.size()));
        for (Category category : Category.values()) {
            long count = unexplained.stream()
                    .filter(each -> each.stream().anyMatch(difference -> difference.category() == category))
                    .count();
            counts.append(' ').append(category).append('=').append(count);
        }
        lines.add(counts.toString());
        return lines;
    }
}
