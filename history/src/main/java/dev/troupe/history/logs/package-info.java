/** The logs of present and removed pods: asks the nodes that keep them, and merges their answers (ADR 109). */
@NullMarked
package dev.troupe.history.logs;

import org.jspecify.annotations.NullMarked;
