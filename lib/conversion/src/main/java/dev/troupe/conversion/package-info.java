/** Conversion between the versions of a kind. */
@NullMarked
package dev.troupe.conversion;

import org.jspecify.annotations.NullMarked;
