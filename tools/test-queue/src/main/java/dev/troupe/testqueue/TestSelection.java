package dev.troupe.testqueue;

import static java.util.stream.Collectors.joining;

import java.util.List;
import java.util.stream.Stream;

/**
 * The tests that a command line asks for.
 *
 * @param known all groups
 */
record TestSelection(TestOptions options, List<TestGroup> known, AddedGroups added) {
    /** @param changed files, relative to the checkout */
    static TestSelection of(TestOptions options, List<TestGroup> known, List<TestClass> classes, List<String> changed) {
        int minutes = options.number("--minutes").orElse(Integer.MAX_VALUE);
        return new TestSelection(
                options, known, AddedGroups.choose(known, classes, changed, options.number("--turn"), minutes));
    }

    List<TestGroup> groups() {
        List<String> named = options.values("--group");
        boolean namesNothing = named.isEmpty() && options.names().isEmpty();
        return known.stream()
                .filter(group -> named.contains(group.name())
                        || added.taken().contains(group)
                        || namesNothing && runsUnnamed(group))
                .toList();
    }

    private boolean runsUnnamed(TestGroup group) {
        return switch (group.runs()) {
            case DEFAULT -> true;
            case CHANGED, ALL -> options.has("--all");
            case NAMED -> false;
        };
    }

    boolean includes(TestClass test) {
        return options.excludedTags().stream().noneMatch(test::hasTag)
                && patternsFor(test).findAny().isPresent();
    }

    private Stream<TestPattern> patternsFor(TestClass test) {
        return Stream.concat(
                options.names().stream().filter(name -> name.matches(test)),
                groups().stream()
                        .filter(_ -> test.isUnitTest() || !options.has("--unit"))
                        .flatMap(group -> group.patternsFor(test)));
    }

    /** The names that none of these classes has. */
    List<TestPattern> unknownAmong(List<TestClass> classes) {
        return options.names().stream()
                .filter(name -> classes.stream().noneMatch(name::matches))
                .toList();
    }

    /** The options of JUnit's console launcher that select the methods of these classes. */
    List<String> filters(List<TestClass> classes) {
        List<TestPattern> patterns =
                classes.stream().flatMap(this::patternsFor).distinct().toList();
        return Stream.concat(
                        options.excludedTags().stream().map(tag -> "--exclude-tag=" + tag),
                        patterns.stream().allMatch(TestPattern::isWhole)
                                ? Stream.empty()
                                : patterns.stream().map(TestPattern::filter))
                .toList();
    }

    /** The groups that run, and those that do not. */
    String describe() {
        List<TestGroup> groups = groups();
        if (groups.isEmpty() || options.has("--unit")) {
            return "";
        }
        return line("Groups, with estimated minutes", groups.stream())
                + line(
                        "Touched, but left out for time",
                        added.tooLong().stream().filter(group -> !groups.contains(group)))
                + line(
                        "Left out",
                        known.stream()
                                .filter(group -> !groups.contains(group)
                                        && !added.tooLong().contains(group)));
    }

    private static String line(String title, Stream<TestGroup> groups) {
        String names =
                groups.map(group -> group.name() + " (" + group.minutes() + ')').collect(joining(", "));
        return names.isEmpty() ? "" : title + ": " + names + '\n';
    }
}
