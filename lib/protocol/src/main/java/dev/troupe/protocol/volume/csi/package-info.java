/** Drivers of the Container Storage Interface (CSI) on a node. */
@NullMarked
package dev.troupe.protocol.volume.csi;

import org.jspecify.annotations.NullMarked;
