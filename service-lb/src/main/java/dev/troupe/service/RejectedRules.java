package dev.troupe.service;

import dev.troupe.api.Failures;
import dev.troupe.service.port.PacketFilter;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** A transaction has failed because of the rules of some objects. It can succeed without these. */
public final class RejectedRules extends IOException {
    /** The time after which unchanged rules are tried again, in case the kernel has only lacked memory. */
    public static final Duration RETRY = Duration.ofMinutes(5);

    private static final long serialVersionUID = 1L;
    private static final int MAX_PROBLEM_CHARS = 200;

    private final transient Map<String, String> problems;

    private RejectedRules(Map<String, String> problems, IOException failure) {
        super("the rules of " + problems.keySet() + " are rejected", failure);
        this.problems = Map.copyOf(problems);
    }

    /** Returns nft's message for each object that has caused the failure of a stage, by {@code namespace/name}. */
    public static Map<String, String> of(Throwable failure) {
        return Failures.cause(failure).getCause() instanceof RejectedRules rejected ? rejected.problems : Map.of();
    }

    /**
     * Searches by bisection for the objects whose rules nft rejects, and changes no rules. Blocking.
     *
     * @param script gives the script for a whole table that has only these objects
     * @return {@code failure} if no object has caused it, as when nft does not work at all
     */
    public static IOException explain(
            IOException failure, PacketFilter filter, List<String> objects, Function<List<String>, String> script) {
        Function<List<String>, Optional<String>> check = some -> filter.check(script.apply(some));
        Map<String, String> problems = new HashMap<>();
        if (!objects.isEmpty() && check.apply(List.of()).isEmpty()) {
            search(objects, check, problems);
        }
        return problems.isEmpty() ? failure : new RejectedRules(problems, failure);
    }

    private static void search(
            List<String> objects, Function<List<String>, Optional<String>> check, Map<String, String> problems) {
        Optional<String> problem = check.apply(objects);
        if (problem.isPresent() && objects.size() == 1) {
            // The further lines repeat the rule.
            String line = problem.get().lines().findFirst().orElse("");
            problems.put(objects.getFirst(), line.substring(0, Math.min(line.length(), MAX_PROBLEM_CHARS)));
        } else if (problem.isPresent()) {
            int half = objects.size() / 2;
            search(objects.subList(0, half), check, problems);
            search(objects.subList(half, objects.size()), check, problems);
        }
    }
}
