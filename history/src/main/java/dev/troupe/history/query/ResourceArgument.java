package dev.troupe.history.query;

import dev.troupe.api.ApiException;
import dev.troupe.api.KindDefinition;
import dev.troupe.api.Kinds;
import dev.troupe.api.ResourceKey;
import java.util.List;
import java.util.Locale;

/**
 * Parses {@code KIND/NAME} as kubectl does: by the kind's plural, singular or short name, with or without its group.
 */
public final class ResourceArgument {
    private ResourceArgument() {}

    /**
     * The key of the object. The definition of a custom kind may be gone, and with it the knowledge whether its objects
     * had namespaces; so there are two keys for {@code plural.group/name}, of which only one can have a history.
     *
     * @throws ApiException 400 if the kind is unknown
     */
    public static List<ResourceKey> parse(String text, String namespace, Kinds kinds) {
        int slash = text.indexOf('/');
        if (slash <= 0 || slash == text.length() - 1 || text.indexOf('/', slash + 1) >= 0) {
            throw ApiException.badRequest("specify an object as KIND/NAME, not as \"" + text + '"');
        }
        String wanted = text.substring(0, slash).toLowerCase(Locale.ROOT);
        String name = text.substring(slash + 1);
        for (KindDefinition kind : kinds.all()) {
            if (isMeant(kind, wanted)) {
                return List.of(kind.key(namespace, name));
            }
        }
        if (wanted.indexOf('.') > 0) {
            return List.of(new ResourceKey(wanted, namespace, name), ResourceKey.clusterScoped(wanted, name));
        }
        throw unknown(wanted);
    }

    /**
     * The resource of a kind, as in keys: {@code deployments.apps} for {@code deploy}.
     *
     * @throws ApiException 400 if the kind is unknown
     */
    public static String resource(String kind, Kinds kinds) {
        String wanted = kind.toLowerCase(Locale.ROOT);
        for (KindDefinition each : kinds.all()) {
            if (isMeant(each, wanted)) {
                return each.resource();
            }
        }
        if (wanted.indexOf('.') > 0) {
            return wanted;
        }
        throw unknown(wanted);
    }

    private static ApiException unknown(String kind) {
        return ApiException.badRequest(
                "unknown kind \"" + kind + "\"; if its definition was deleted, specify it as PLURAL.GROUP");
    }

    private static boolean isMeant(KindDefinition kind, String wanted) {
        String suffix = kind.group().isEmpty() ? "" : '.' + kind.group();
        return wanted.equals(kind.plural())
                || wanted.equals(kind.singular())
                || wanted.equals(kind.resource())
                || wanted.equals(kind.singular() + suffix)
                || kind.shortNames().contains(wanted);
    }
}
