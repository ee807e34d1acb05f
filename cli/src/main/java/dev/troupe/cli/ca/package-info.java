/** {@code troupe ca rotate}. */
@NullMarked
package dev.troupe.cli.ca;

import org.jspecify.annotations.NullMarked;
