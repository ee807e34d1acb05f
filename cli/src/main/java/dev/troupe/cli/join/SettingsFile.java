package dev.troupe.cli.join;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigRenderOptions;
import com.typesafe.config.ConfigValueFactory;
import java.util.LinkedHashMap;
import java.util.Map;

/** Writes settings as HOCON. */
final class SettingsFile {
    private SettingsFile() {}

    /**
     * @param settings by path; keys of maps among the values are not paths and may contain dots
     * @param further counts where the settings have no value
     */
    static String text(Map<String, Object> settings, Config further) {
        Map<String, Object> root = new LinkedHashMap<>();
        settings.forEach((path, value) -> put(root, path, value));
        return ConfigValueFactory.fromMap(root)
                .withFallback(further)
                .render(ConfigRenderOptions.defaults().setOriginComments(false).setJson(false));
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
