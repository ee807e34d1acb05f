package dev.troupe.nodeprocess.settings;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigRenderOptions;
import com.typesafe.config.ConfigValue;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Writes {@code docs/reference/settings.md} from the defaults and their comments. Each object with a comment becomes a section, and
 * each setting a row.
 */
public final class SettingsPage {
    private static final String ROOT = "troupe";

    /** Settings stand in the order of their file. Those of the root come from several files, and are sorted by name. */
    private static final Comparator<Map.Entry<String, ConfigValue>> BY_LINE =
            Comparator.comparingInt(entry -> entry.getValue().origin().lineNumber());

    private final Config defaults;

    /** By path; {@code node.capacity} comes before {@code node-access}. */
    private final Map<String, StringBuilder> sections =
            new TreeMap<>(Comparator.comparing(path -> path.replace('.', ' ')));

    private SettingsPage(Config defaults) {
        this.defaults = defaults;
    }

    /** Prints the page, for the packages. */
    public static void main(String[] arguments) throws IOException {
        System.out.write(text().getBytes(StandardCharsets.UTF_8));
        System.out.flush();
    }

    static String text() throws IOException {
        try (InputStream introduction =
                Objects.requireNonNull(SettingsPage.class.getResourceAsStream("/settings-page.txt"))) {
            return new String(introduction.readAllBytes(), StandardCharsets.UTF_8)
                    + sections(SettingsCheck.ownDefaults().resolve(), SettingsCheck.withoutDefault());
        }
    }

    /** @throws IllegalStateException if a setting has no comment */
    static String sections(Config defaults, Config withoutDefault) {
        SettingsPage page = new SettingsPage(defaults);
        StringBuilder general = page.section(ROOT, "Settings that belong to no group.");
        page.add(ROOT, defaults.withFallback(withoutDefault).getObject(ROOT), general);
        return String.join("", page.sections.values());
    }

    private StringBuilder section(String path, String description) {
        StringBuilder section = new StringBuilder(
                "\n## %s\n\n%s\n\n| setting | default | meaning |\n|---|---|---|\n".formatted(path, description));
        sections.put(path, section);
        return section;
    }

    private void add(String parent, ConfigObject object, StringBuilder section) {
        Comparator<Map.Entry<String, ConfigValue>> order = parent.equals(ROOT) ? Map.Entry.comparingByKey() : BY_LINE;
        for (Map.Entry<String, ConfigValue> entry : object.entrySet().stream()
                .sorted(order.thenComparing(Map.Entry.comparingByKey()))
                .toList()) {
            String path = parent + '.' + entry.getKey();
            String description = description(entry.getValue());
            if (entry.getValue() instanceof ConfigObject group
                    && !group.isEmpty()
                    && !SettingsCheck.OPEN.contains(path)) {
                add(path, group, description.isEmpty() ? section : section(path, description));
            } else if (description.isEmpty()) {
                throw new IllegalStateException(path + " has no description. Write a comment directly above it, in "
                        + entry.getValue().origin().description());
            } else {
                section.append(
                        "| `%s` | %s | %s |\n".formatted(path, defaultOf(path), description.replace("|", "\\|")));
            }
        }
    }

    private String defaultOf(String path) {
        if (!defaults.hasPath(path)) {
            return "none";
        }
        ConfigValue value = defaults.getValue(path);
        if (value instanceof ConfigObject object && !object.isEmpty()) {
            return "`{…}`";
        }
        return value.unwrapped() instanceof String string && !string.isEmpty()
                ? '`' + string + '`'
                : '`' + value.render(ConfigRenderOptions.concise()) + '`';
    }

    /** The comment as Markdown, with links to the pages that it names. */
    private static String description(ConfigValue value) {
        return value.origin().comments().stream()
                .map(String::strip)
                .collect(Collectors.joining(" "))
                .replace("<", "\\<")
                .replaceAll("docs/(\\w+/([\\w-]+\\.md))", "[$2](../$1)");
    }
}
