/** API objects as the cluster stores them, and write requests. */
@NullMarked
package dev.troupe.protocol.object;

import org.jspecify.annotations.NullMarked;
