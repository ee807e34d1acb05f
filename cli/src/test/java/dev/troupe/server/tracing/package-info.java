/** A collector for traces, and tests with it. */
@NullMarked
package dev.troupe.server.tracing;

import org.jspecify.annotations.NullMarked;
