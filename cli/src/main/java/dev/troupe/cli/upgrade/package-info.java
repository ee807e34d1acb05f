/** {@code troupe upgrade}: what an upgrade would do. */
@NullMarked
package dev.troupe.cli.upgrade;

import org.jspecify.annotations.NullMarked;
