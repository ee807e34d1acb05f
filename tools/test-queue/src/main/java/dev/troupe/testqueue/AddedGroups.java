package dev.troupe.testqueue;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The groups that {@code --turn} and {@code --changed} add to a run.
 *
 * @param tooLong those that a change touches, but for which no time is left
 */
record AddedGroups(List<TestGroup> taken, List<TestGroup> tooLong) {
    private record Touched(TestGroup group, long tests, long files) {}

    /**
     * The group in turn comes first, so that no group waits for ever. Those with the most changed tests follow, and then those
     * with the most changed files.
     *
     * @param changed files, relative to the checkout
     */
    static AddedGroups choose(
            List<TestGroup> groups,
            List<TestClass> classes,
            List<String> changed,
            Optional<Integer> turn,
            int minutes) {
        List<TestGroup> candidates = groups.stream()
                .filter(group -> group.runs() == TestGroup.Runs.CHANGED)
                .toList();
        List<TestClass> changedTests = classes.stream()
                .filter(test -> changed.stream().anyMatch(test.source()::endsWith))
                .toList();
        Stream<TestGroup> touched = candidates.stream()
                .map(group -> new Touched(
                        group,
                        changedTests.stream().filter(group::hasWhole).count(),
                        changed.stream().filter(group::dependsOn).count()))
                .filter(each -> each.tests() + each.files() > 0)
                .sorted(Comparator.comparingLong(Touched::tests)
                        .thenComparingLong(Touched::files)
                        .reversed())
                .map(Touched::group);
        Stream<TestGroup> inTurn = turn.map(number -> candidates.get(number % candidates.size())).stream();
        AddedGroups added = new AddedGroups(new ArrayList<>(), new ArrayList<>());
        int left = minutes;
        for (TestGroup group : Stream.concat(inTurn, touched).distinct().toList()) {
            if (group.minutes() <= left) {
                added.taken.add(group);
                left -= group.minutes();
            } else {
                added.tooLong.add(group);
            }
        }
        return added;
    }
}
