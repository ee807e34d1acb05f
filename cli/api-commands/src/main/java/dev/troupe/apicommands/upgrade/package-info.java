/** Upgrades: what one would do, and the way from node to node. */
@NullMarked
package dev.troupe.apicommands.upgrade;

import org.jspecify.annotations.NullMarked;
