/** The pod network of a node, and the ways into it. */
@NullMarked
package dev.troupe.protocol.network;

import org.jspecify.annotations.NullMarked;
