/** Kubernetes' VolumeSnapshot API for local volumes, and snapshots on a schedule. */
@NullMarked
package dev.troupe.storage.snapshot;

import org.jspecify.annotations.NullMarked;
