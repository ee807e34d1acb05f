package dev.troupe.testqueue;

import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Properties;
import java.util.stream.Stream;

/** A section of {@code groups.txt}, which explains the fields. */
record TestGroup(
        String name, Runs runs, int minutes, List<TestPattern> tests, List<TestPattern> except, List<String> paths) {
    static final String FILE = "tools/test-queue/groups.txt";

    /** What selects a group, apart from its name. */
    enum Runs {
        DEFAULT,
        /** A change, its turn, or {@code --all}. */
        CHANGED,
        ALL,
        NAMED
    }

    static List<TestGroup> all(Path checkout) throws IOException {
        return parse(Files.readString(checkout.resolve(FILE)));
    }

    static List<TestGroup> parse(String text) throws IOException {
        List<TestGroup> groups = new ArrayList<>();
        for (String section : Stream.of(("\n" + text).split("\n\\[")).skip(1).toList()) {
            String[] nameAndFields = section.split("]", 2);
            Properties fields = new Properties();
            fields.load(new StringReader(nameAndFields[1]));
            groups.add(new TestGroup(
                    nameAndFields[0],
                    Runs.valueOf(fields.getProperty("runs", "changed").toUpperCase(Locale.ROOT)),
                    Integer.parseInt(fields.getProperty("minutes", "0")),
                    words(fields, "tests").map(TestPattern::new).toList(),
                    words(fields, "except").map(TestPattern::new).toList(),
                    words(fields, "paths").toList()));
        }
        return groups;
    }

    private static Stream<String> words(Properties fields, String name) {
        return Stream.of(fields.getProperty(name, "").split("\\s+")).filter(word -> !word.isEmpty());
    }

    /** Its patterns for the methods of this class. */
    Stream<TestPattern> patternsFor(TestClass test) {
        return except.stream().anyMatch(pattern -> pattern.matches(test))
                ? Stream.empty()
                : tests.stream().filter(pattern -> pattern.matches(test));
    }

    boolean hasWhole(TestClass test) {
        return patternsFor(test).anyMatch(TestPattern::isWhole);
    }

    /** @param file relative to the checkout. A page counts only if the group names it exactly. */
    boolean dependsOn(String file) {
        return file.endsWith(".md")
                ? paths.contains(file)
                : paths.stream().anyMatch(path -> file.matches(TestPattern.regex(path) + "(/.*)?"));
    }
}
