/** Tests of {@code troupe upgrade}. */
@NullMarked
package dev.troupe.apicommands.upgrade;

import org.jspecify.annotations.NullMarked;
