package dev.troupe.nodeprocess.settings;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigRenderOptions;
import com.typesafe.config.ConfigResolveOptions;
import com.typesafe.config.ConfigValueFactory;
import dev.troupe.api.codec.TextFile;
import dev.troupe.host.file.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Reads and writes settings as HOCON. */
public final class SettingsFile {
    private SettingsFile() {}

    /**
     * @param settings the values by their paths; the keys of maps among the values are not paths and may contain dots
     * @param further the configuration that applies where the settings have no value
     */
    public static String text(Map<String, Object> settings, Config further) {
        Map<String, Object> root = new LinkedHashMap<>();
        settings.forEach((path, value) -> put(root, path, value));
        return ConfigValueFactory.fromMap(root)
                .withFallback(further)
                .render(ConfigRenderOptions.defaults().setOriginComments(false).setJson(false));
    }

    /** @throws IOException if this machine is no node */
    public static Config ofNode(Path file) throws IOException {
        if (!Files.exists(file)) {
            throw new IOException("this machine is no node: " + file + " does not exist");
        }
        return NodeFile.settings(file);
    }

    /** The list of a setting, with one more entry unless it has that. */
    public static List<String> including(Config config, String path, String entry) {
        return Stream.concat(config.getStringList(path).stream(), Stream.of(entry))
                .distinct()
                .toList();
    }

    /** Changes settings of a node. The administrator's lines and comments stay. */
    public static void change(Path file, Map<String, Object> wanted) throws IOException {
        DurableFiles.write(file, DurableFiles.Access.PRIVATE, overridden(TextFile.read(file), wanted));
    }

    /** Appends a line for each of these settings that the text lacks, or has with another value. */
    public static String overridden(String text, Map<String, Object> wanted) {
        Config present = ConfigFactory.parseString(text)
                .resolve(ConfigResolveOptions.defaults().setAllowUnresolved(true));
        StringBuilder lines = new StringBuilder(text.stripTrailing()).append('\n');
        wanted.forEach((path, value) -> {
            if (!present.hasPath(path) || !present.getAnyRef(path).equals(value)) {
                lines.append(path)
                        .append(" = ")
                        .append(ConfigValueFactory.fromAnyRef(value).render(ConfigRenderOptions.concise()))
                        .append('\n');
            }
        });
        return lines.toString();
    }

    @SuppressWarnings("unchecked") // every inner node is one that this method made
    private static void put(Map<String, Object> root, String path, Object value) {
        int dot = path.indexOf('.');
        if (dot < 0) {
            root.put(path, value);
            return;
        }
        Object inner = root.computeIfAbsent(path.substring(0, dot), name -> new LinkedHashMap<String, Object>());
        put((Map<String, Object>) inner, path.substring(dot + 1), value);
    }
}
