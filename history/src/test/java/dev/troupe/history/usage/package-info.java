/** Tests of the past of usage. */
@NullMarked
package dev.troupe.history.usage;

import org.jspecify.annotations.NullMarked;
