package dev.troupe.testqueue;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The command line. The launcher has checked it, and has joined each option and its value with an equals sign. */
record TestOptions(List<String> arguments) {
    boolean has(String option) {
        return arguments.contains(option);
    }

    /** An option may be repeated, and have several values with commas between them. */
    List<String> values(String option) {
        return arguments.stream()
                .filter(each -> each.startsWith(option + '='))
                .flatMap(each -> Stream.of(each.substring(option.length() + 1).split(",")))
                .toList();
    }

    Optional<Integer> number(String option) {
        return values(option).stream().findFirst().map(Integer::valueOf);
    }

    List<TestPattern> names() {
        return arguments.stream()
                .filter(each -> each.matches("[A-Z].*"))
                .flatMap(each -> Stream.of(each.split(",")))
                .map(TestPattern::new)
                .toList();
    }

    List<String> excludedTags() {
        return Stream.concat(
                        values("-DexcludedGroups").stream(), has("--unit") ? Stream.of("thorough") : Stream.empty())
                .toList();
    }

    /** {@code -DNAME=VALUE} for the JVMs of the tests. */
    List<String> properties() {
        return arguments.stream().filter(each -> each.startsWith("-D")).toList();
    }
}
