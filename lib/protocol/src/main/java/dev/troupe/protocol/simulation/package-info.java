/** The port through which the API server asks what would follow from a change. */
@NullMarked
package dev.troupe.protocol.simulation;

import org.jspecify.annotations.NullMarked;
