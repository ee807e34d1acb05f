/** Claims, volumes and their classes as the binder and the scheduler see them. */
@NullMarked
package dev.troupe.protocol.volume.binding;

import org.jspecify.annotations.NullMarked;
