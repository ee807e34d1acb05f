package dev.troupe.admission.dynamic;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.api.KindDefinition;
import dev.troupe.api.KindDefinition.CustomVersions;
import dev.troupe.conversion.Conversion;
import dev.troupe.conversion.Conversions;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A resource, or a subresource of it, in one of its versions.
 *
 * @param resource the plural name
 * @param kind the kind of the objects in requests; for {@code scale} and the like another one than the resource's
 * @param schema the name of the type of these objects; empty if there is none for requests of this resource
 * @param conversion converts objects from and to the stored version
 */
public record ResourceType(
        String group, String version, String resource, Kind kind, String schema, Conversion conversion) {

    /** A kind with its group and version. */
    public record Kind(String group, String version, String name) {
        ObjectNode toJson() {
            return Json.object().put("group", group).put("version", version).put("kind", name);
        }

        /** {@code v1} or {@code apps/v1}. */
        public String apiVersion() {
            return group.isEmpty() ? version : group + '/' + version;
        }
    }

    /**
     * The versions of a resource, the stored one first; empty for a subresource that only Troupe itself uses.
     *
     * @param subresource the subresource, or empty for the resource itself
     * @param conversions the conversions of all kinds
     */
    public static List<ResourceType> of(KindDefinition kind, String subresource, Conversions conversions) {
        CustomVersions custom = kind.custom();
        if (custom != null) {
            return ofCustom(kind, custom, subresource, conversions);
        }
        KindDefinition.Subresource part = kind.subresource(subresource);
        if (part == null && !subresource.isEmpty()) {
            return List.of();
        }
        Kind other = otherKind(kind, part);
        List<ResourceType> types = new ArrayList<>();
        types.add(new ResourceType(
                kind.group(),
                kind.version(),
                kind.plural(),
                other == null ? new Kind(kind.group(), kind.version(), kind.kind()) : other,
                other == null ? kind.schema() : "",
                Conversion.NONE));
        for (KindDefinition.Alias alias : kind.alsoServedAs()) {
            types.add(new ResourceType(
                    alias.group(),
                    alias.version(),
                    kind.plural(),
                    other == null ? new Kind(alias.group(), alias.version(), kind.kind()) : other,
                    other == null ? alias.schema() : "",
                    other == null ? Conversions.of(kind, alias) : Conversion.NONE));
        }
        return types;
    }

    /** Each version of a custom kind has its own subresources. */
    private static List<ResourceType> ofCustom(
            KindDefinition kind, CustomVersions custom, String subresource, Conversions conversions) {
        Set<String> versions = new LinkedHashSet<>();
        versions.add(kind.version());
        versions.addAll(custom.served());
        List<ResourceType> types = new ArrayList<>();
        for (String version : versions) {
            KindDefinition.Subresource part = custom.in(version).subresource(subresource);
            if (part == null && !subresource.isEmpty()) {
                continue;
            }
            Kind other = otherKind(kind, part);
            types.add(new ResourceType(
                    kind.group(),
                    version,
                    kind.plural(),
                    other == null ? new Kind(kind.group(), version, kind.kind()) : other,
                    "",
                    other == null ? conversions.of(kind, custom, version) : Conversion.NONE));
        }
        return types;
    }

    /** The kind of a subresource's objects; null if it is that of the resource. */
    private static @Nullable Kind otherKind(KindDefinition kind, KindDefinition.@Nullable Subresource part) {
        return part == null || part.kind().equals(kind.kind())
                ? null
                : new Kind(part.group(), part.version(), part.kind());
    }

    /** The same types, with those of one version first. */
    static List<ResourceType> startingWith(String version, List<ResourceType> types) {
        return types.stream()
                .sorted(Comparator.comparing(type -> !type.version().equals(version)))
                .toList();
    }

    /** {@code configmaps} or {@code deployments.apps}, the resource of its objects' keys. */
    public String key() {
        return group.isEmpty() ? resource : resource + '.' + group;
    }

    ObjectNode toJson() {
        return Json.object().put("group", group).put("version", version).put("resource", resource);
    }
}
