/** Shared test support: a cluster in memory, a manual clock, builders of objects, recorded events. */
@NullMarked
package dev.troupe.testkit;

import org.jspecify.annotations.NullMarked;
