package dev.troupe.testqueue;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TestSelectionTest {
    private static final String GROUPS = """
        [default]
        runs = default
        tests = *Test ITPods#starts
        [pods]
        minutes = 3
        tests = a.IT*
        except = ITDisk ITSeeds
        paths = agent guide.md
        [disks]
        minutes = 4
        tests = ITDisk
        paths = agent */disk
        [seeds]
        runs = all
        tests = ITSeeds
        [kernel]
        runs = named
        tests = Kernel
        """;

    private static final List<TestClass> CLASSES = Stream.of(
                    "OneTest", "SlowTest", "ITPods", "ITDisk", "ITSeeds", "Kernel", "Helper")
            .map(name -> new TestClass(
                    Path.of("/checkout/a"),
                    "dev.troupe.a." + name,
                    name.equals("SlowTest") ? List.of("@Tag(\"thorough\")") : List.of()))
            .toList();

    private static TestSelection selection(String arguments, String... changed) throws IOException {
        return TestSelection.of(
                new TestOptions(List.of(arguments.split(" "))), TestGroup.parse(GROUPS), CLASSES, List.of(changed));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        ''                             | OneTest SlowTest ITPods
        --unit                         | OneTest
        --all                          | OneTest SlowTest ITPods ITDisk ITSeeds
        --group=pods                   | ITPods
        --group=disks,kernel           | ITDisk Kernel
        --group=default --group=disks  | OneTest SlowTest ITPods ITDisk
        -DexcludedGroups=long,thorough | OneTest ITPods
        Helper ITD*#starts             | ITDisk Helper
        --all ITSeeds                  | ITSeeds
        """)
    void selectsClasses(String arguments, String expected) throws IOException {
        assertThat(CLASSES.stream().filter(selection(arguments)::includes).map(TestClass::simpleName))
                .containsExactly(expected.split(" "));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        ''                   | agent/Pod.java                                            | default pods disks
        ''                   | agents/Pod.java agent/README.md                           | default
        ''                   | guide.md                                                  | default pods
        ''                   | a/src/test/java/dev/troupe/a/ITSeeds.java                 | default
        --minutes=6          | agent/Pod.java                                            | default pods
        --minutes=6          | agent/Pod.java x/disk/A.java                              | default disks
        --minutes=6          | x/disk/A.java a/src/test/java/dev/troupe/a/ITPods.java    | default pods
        --minutes=6 --turn=1 | guide.md                                                  | default disks
        --minutes=7 --turn=1 | agent/Pod.java                                            | default pods disks
        --turn=2             | ''                                                        | default pods
        """)
    void addsGroups(String arguments, String changed, String expected) throws IOException {
        assertThat(selection(arguments, changed.split(" ")).groups().stream()
                        .map(TestGroup::name)
                        .collect(joining(" ")))
                .isEqualTo(expected);
    }

    @Test
    void saysWhatItLeavesOut() throws IOException {
        assertThat(selection("--minutes=6", "agent/Pod.java").describe()).isEqualTo("""
            Groups, with estimated minutes: default (0), pods (3)
            Touched, but left out for time: disks (4)
            Left out: seeds (0), kernel (0)
            """);
    }

    @Test
    void aGroupAddsTheOtherMethodsOfAClass() throws IOException {
        assertThat(runs(selection(""), "ITPods#starts")).isTrue();
        assertThat(runs(selection(""), "ITPods#stops")).isFalse();
        assertThat(runs(selection("--all"), "ITPods#stops")).isTrue();
        assertThat(runs(selection("--all"), "ITDisk$Full#refuses")).isTrue();
    }

    private static boolean runs(TestSelection selection, String method) {
        return selection.filters(CLASSES).stream()
                .anyMatch(filter -> ("--include-methodname=dev.troupe.a." + method).matches(filter));
    }
}
