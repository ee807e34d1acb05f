/** Dynamic resource allocation: which devices exist, which are in use, and which ones a pod's claims get on a node. */
@NullMarked
package dev.troupe.placement.device;

import org.jspecify.annotations.NullMarked;
