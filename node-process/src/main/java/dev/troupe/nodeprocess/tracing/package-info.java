/** The export of traces with OpenTelemetry. Its classes are loaded only by nodes that are configured for it. */
@NullMarked
package dev.troupe.nodeprocess.tracing;

import org.jspecify.annotations.NullMarked;
