package dev.troupe.testqueue;

import static java.util.stream.Collectors.joining;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The tests that a command line asks for.
 *
 * @param unit whether only unit tests run
 * @param names each is {@code CLASS} or {@code CLASS#METHOD}, in which {@code *} stands for any text; empty for all tests
 * @param properties {@code -DNAME=VALUE} for the JVMs of the tests
 */
record TestSelection(boolean unit, List<String> names, List<String> excludedTags, List<String> properties) {
    private static final String EXCLUDE = "-DexcludedGroups=";

    /** Ignores other arguments, which are Maven's. */
    static TestSelection of(List<String> arguments) {
        boolean unit = arguments.contains("--unit");
        List<String> names = arguments.stream()
                .filter(each -> each.matches("[A-Z].*"))
                .flatMap(each -> Stream.of(each.split(",")))
                .toList();
        List<String> excluded = new ArrayList<>();
        if (unit) {
            excluded.add("thorough");
        }
        if (names.isEmpty() && !arguments.contains("--all")) {
            excluded.add("all");
        }
        arguments.stream()
                .filter(each -> each.startsWith(EXCLUDE))
                .forEach(each ->
                        excluded.addAll(List.of(each.substring(EXCLUDE.length()).split(","))));
        return new TestSelection(
                unit,
                names,
                excluded,
                arguments.stream().filter(each -> each.startsWith("-D")).toList());
    }

    boolean includesLint() {
        return !unit && names.isEmpty();
    }

    boolean includes(TestClass test) {
        return excludedTags.stream().noneMatch(test::hasTag)
                && (names.isEmpty()
                        ? test.isUnitTest() || test.isIntegrationTest() && !unit
                        : names.stream().anyMatch(name -> isNameOf(test, name)));
    }

    /** The names that none of these classes has. */
    List<String> unknownAmong(List<TestClass> classes) {
        return names.stream()
                .filter(name -> classes.stream().noneMatch(test -> isNameOf(test, name)))
                .toList();
    }

    private static boolean isNameOf(TestClass test, String name) {
        return test.simpleName().matches(regex(name.split("#", 2)[0]));
    }

    /** The options of JUnit's console launcher that select methods. */
    List<String> filters() {
        return Stream.concat(
                        excludedTags.stream().map(tag -> "--exclude-tag=" + tag),
                        names.stream()
                                .map(name -> name.split("#", 2))
                                .map(parts -> "--include-methodname=.*\\." + regex(parts[0]) + "(\\$.*)?#"
                                        + (parts.length == 1 ? ".*" : regex(parts[1]))))
                .toList();
    }

    private static String regex(String name) {
        return Stream.of(name.split("\\*", -1)).map(Pattern::quote).collect(joining(".*"));
    }
}
