/** Messages with which a machine joins a cluster as a node. */
@NullMarked
package dev.troupe.protocol.join;

import org.jspecify.annotations.NullMarked;
