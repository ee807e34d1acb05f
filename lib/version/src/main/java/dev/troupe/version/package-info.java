/** The version of this build. */
@NullMarked
package dev.troupe.version;

import org.jspecify.annotations.NullMarked;
