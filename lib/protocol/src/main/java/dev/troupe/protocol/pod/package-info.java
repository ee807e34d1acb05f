/** Functions on pods that several modules use. */
@NullMarked
package dev.troupe.protocol.pod;

import org.jspecify.annotations.NullMarked;
