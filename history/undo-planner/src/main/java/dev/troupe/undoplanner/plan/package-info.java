/** The decisions of {@code troupe undo}, as pure functions over the versions of objects. */
@NullMarked
package dev.troupe.undoplanner.plan;

import org.jspecify.annotations.NullMarked;
