/** Decides what a node does for its VolumeCopies, and when. The node and the simulator both run it. */
@NullMarked
package dev.troupe.storage.copies.plan;

import org.jspecify.annotations.NullMarked;
