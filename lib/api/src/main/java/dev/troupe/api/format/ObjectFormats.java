package dev.troupe.api.format;

import dev.troupe.api.KindDefinition;
import dev.troupe.api.KindDefinition.CustomVersions;

/** Finds the format of a kind. */
public final class ObjectFormats {
    private ObjectFormats() {}

    /** The format in which objects of a kind are stored. */
    public static ObjectFormat of(KindDefinition kind) {
        CustomVersions custom = kind.custom();
        return custom == null ? new BuiltInFormat(kind, kind.schema()) : of(custom, kind.version());
    }

    /** The format of a custom kind's objects in a version. */
    public static ObjectFormat of(CustomVersions custom, String version) {
        return ((VersionFormats) custom).format(version);
    }
}
