package dev.troupe.rules;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigValue;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** Every setting of the last release is still read under its name, and has the same default. */
class SettingsOfFormatsTest {
    /** Defaults that were changed on purpose, with their current values. A line here is a line in the CHANGELOG. */
    private static final Map<String, Object> CHANGED = Map.of();

    private final Config now = ConfigFactory.defaultReference();

    /** Users' settings; Pekko's plugins and dispatchers are internal. */
    private static Map<String, ConfigValue> releasedSettings() {
        Map<String, ConfigValue> settings = new TreeMap<>();
        ConfigFactory.parseReader(new InputStreamReader(
                        Objects.requireNonNull(
                                SettingsOfFormatsTest.class.getResourceAsStream("/format-7/reference.conf")),
                        StandardCharsets.UTF_8))
                .resolve()
                .entrySet()
                .forEach(setting -> settings.put(setting.getKey(), setting.getValue()));
        settings.keySet()
                .removeIf(path -> !path.startsWith("troupe.")
                        || path.matches("troupe\\.(journal|snapshot|object-store|lease\\.dispatcher).*"));
        return settings;
    }

    @Test
    void everyDefaultIsTheSame() {
        Map<String, ConfigValue> then = releasedSettings();
        assertThat(then).hasSizeGreaterThan(50);
        Map<String, Object> different = new TreeMap<>();
        then.forEach((path, value) -> {
            Object expected = CHANGED.getOrDefault(path, value.unwrapped());
            if (!now.hasPathOrNull(path)) {
                different.put(path, "is gone");
            } else if (!expected.equals(now.getValue(path).unwrapped())) {
                different.put(path, now.getValue(path).unwrapped());
            }
        });
        assertThat(different).isEmpty();
    }

    @Test
    void everySettingIsReadSomewhere() throws IOException {
        StringBuilder sources = new StringBuilder();
        for (Path file : CheckoutFiles.endingWith(".java")) {
            if (file.toString().contains("/src/main/java/")) {
                sources.append(Files.readString(file));
            }
        }
        TreeSet<String> unread = new TreeSet<>();
        for (String path : releasedSettings().keySet()) {
            String name = path.substring(path.lastIndexOf('.') + 1);
            if (sources.indexOf("\"" + name + "\"") < 0 && sources.indexOf("." + name + "\"") < 0) {
                unread.add(path);
            }
        }
        assertThat(unread).isEmpty();
    }
}
