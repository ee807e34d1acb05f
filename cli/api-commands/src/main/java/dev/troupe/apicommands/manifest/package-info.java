/** Reads the manifests that users give to commands. */
@NullMarked
package dev.troupe.apicommands.manifest;

import org.jspecify.annotations.NullMarked;
