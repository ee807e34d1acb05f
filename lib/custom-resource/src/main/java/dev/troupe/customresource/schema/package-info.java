/** Parses a structural schema, and checks that it is valid. */
@NullMarked
package dev.troupe.customresource.schema;

import org.jspecify.annotations.NullMarked;
