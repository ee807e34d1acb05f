/** Wires a node's network: pod network, overlay, Services and Ingress. */
@NullMarked
package dev.troupe.nodeprocess.network;

import org.jspecify.annotations.NullMarked;
