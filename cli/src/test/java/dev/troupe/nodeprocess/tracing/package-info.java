/** A collector for traces, and tests with it. */
@NullMarked
package dev.troupe.nodeprocess.tracing;

import org.jspecify.annotations.NullMarked;
