/**
 * Traces of writes: from the request to the API through the entity, the journal and the change feed to the node's agent.
 * Without a {@link dev.troupe.protocol.trace.Tracer} they cost nothing.
 */
@NullMarked
package dev.troupe.protocol.trace;

import org.jspecify.annotations.NullMarked;
