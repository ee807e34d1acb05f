/** The damage that {@code troupe chaos} asks a node on a machine to do to itself. */
@NullMarked
package dev.troupe.node.chaos;

import org.jspecify.annotations.NullMarked;
