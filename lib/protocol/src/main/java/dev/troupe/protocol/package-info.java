/** Common parts of all messages. */
@NullMarked
package dev.troupe.protocol;

import org.jspecify.annotations.NullMarked;
