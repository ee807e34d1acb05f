/** What evictions, plans and the controller of VolumeOperations share (ADR 102). */
@NullMarked
package dev.troupe.protocol.volume.operation;

import org.jspecify.annotations.NullMarked;
