package dev.troupe.multijvm.examples;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;

/** The course's original manifests, including their mistakes, and the corrections. */
public final class Course {
    private Course() {}

    /** The text of a file among the test resources. */
    public static String file(String name) {
        try (InputStream stream = Course.class.getResourceAsStream("/course/" + name)) {
            if (stream == null) {
                throw new IllegalArgumentException("no course/" + name);
            }
            return new String(stream.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The runtime's configuration without trailing commas. */
    static String configuration() {
        return file("config.verbatim.json").replaceAll(",(\\s*[\\]}])", "$1");
    }

    /** The manifest with four spaces for each tab, as its editor showed it. */
    static String withoutTabs(String name) {
        return file(name).replace("\t", "    ");
    }

    /** kuard's manifests with corrected tabs, and with the fields of the port in one column. */
    static String kuardWithPortFieldsAligned(String name) {
        return withoutTabs(name)
                .replace("    name: http", "  name: http")
                .replace("    protocol: TCP", "  protocol: TCP");
    }

    /** Also with {@code ports} beside {@code resources}, not inside it. */
    static String kuardWithPortsOfTheContainer(String name) {
        String text = kuardWithPortFieldsAligned(name);
        int ports = text.indexOf("        ports:");
        return text.substring(0, ports)
                + text.substring(ports)
                        .lines()
                        .map(line -> line.substring(2) + "\n")
                        .reduce("", String::concat);
    }

    /** Completely corrected: three list items become one container. */
    static String kuard(String name) {
        return kuardWithPortsOfTheContainer(name)
                .replace("    - name: kuard", "      name: kuard")
                .replace("    - resources:", "      resources:");
    }
}
