/** Copies of local volumes: the requests to nodes, and the annotations that ask for them (ADR 102). */
@NullMarked
package dev.troupe.protocol.volume.copy;

import org.jspecify.annotations.NullMarked;
