/** Exclusive CPUs for the containers of Guaranteed pods. */
@NullMarked
package dev.troupe.node.cpu;

import org.jspecify.annotations.NullMarked;
