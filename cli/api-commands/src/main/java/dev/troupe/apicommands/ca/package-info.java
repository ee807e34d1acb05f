/** {@code troupe ca rotate}. */
@NullMarked
package dev.troupe.apicommands.ca;

import org.jspecify.annotations.NullMarked;
