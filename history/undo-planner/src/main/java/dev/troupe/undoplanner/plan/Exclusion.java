package dev.troupe.undoplanner.plan;

import dev.troupe.api.Json;
import dev.troupe.api.KindDefinition;
import dev.troupe.api.Kinds;
import dev.troupe.api.ResourceKey;
import java.util.Locale;

/**
 * Objects that the user wants left as they are.
 *
 * @param text {@code KIND} or {@code KIND/NAME} as for kubectl, or an object as the plan shows it
 */
public record Exclusion(String text) {

    public boolean matches(Timeline timeline) {
        return matches(timeline.key(), Json.text(timeline.present().object(), "kind"));
    }

    public boolean matches(ResourceKey key, String kindOfObject) {
        String[] parts = text.split("/", -1);
        boolean named = switch (parts.length) {
            case 1 -> true;
            case 2 -> parts[1].equals(key.name());
            case 3 -> parts[1].equals(key.namespace()) && parts[2].equals(key.name());
            default -> false;
        };
        String kind = parts[0].toLowerCase(Locale.ROOT);
        KindDefinition builtIn = Kinds.builtIn().find(key.resource());
        return named
                && ((key.resource() + '.').startsWith(kind + '.')
                        || kindOfObject.equalsIgnoreCase(kind)
                        || (builtIn != null && builtIn.shortNames().contains(kind)));
    }
}
