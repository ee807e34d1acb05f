/** Times and durations from objects, within the limits of timers. */
@NullMarked
package dev.troupe.protocol.time;

import org.jspecify.annotations.NullMarked;
