/** Applies a schema to an object: defaults, pruning and validation. */
@NullMarked
package dev.troupe.customresource.value;

import org.jspecify.annotations.NullMarked;
