/** Tests of {@code troupe upgrade}. */
@NullMarked
package dev.troupe.cli.upgrade;

import org.jspecify.annotations.NullMarked;
