package dev.troupe.api.format;

import dev.troupe.api.KindDefinition.CustomVersions;

/** The versions of a custom kind with their formats, which {@link CustomVersions} is too basic to know. */
public interface VersionFormats extends CustomVersions {
    /** The format of objects in a version. */
    ObjectFormat format(String version);
}
