package dev.troupe.testqueue;

import static java.util.stream.Collectors.joining;

import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Names tests as {@code CLASS} or {@code CLASS#METHOD}, in which {@code *} stands for any text. A class has its simple name, or
 * its package below {@code dev.troupe}.
 */
record TestPattern(String text) {
    boolean matches(TestClass test) {
        return test.name().matches(classRegex());
    }

    /** Whether it names all methods of its classes. */
    boolean isWhole() {
        return !text.contains("#");
    }

    /** The option of JUnit's console launcher that selects its methods, also in nested classes. */
    String filter() {
        return "--include-methodname=" + classRegex() + "(\\$.*)?#"
                + (isWhole() ? ".*" : regex(text.substring(text.indexOf('#') + 1)));
    }

    private String classRegex() {
        String name = text.split("#", 2)[0];
        return (name.contains(".") ? "dev\\.troupe\\." : ".*\\.") + regex(name);
    }

    static String regex(String pattern) {
        return Stream.of(pattern.split("\\*", -1)).map(Pattern::quote).collect(joining(".*"));
    }

    @Override
    public String toString() {
        return text;
    }
}
