/** The controllers of ResourceClaims: they make and release the claims of pods, and evict pods from tainted devices. */
@NullMarked
package dev.troupe.workload.claim;

import org.jspecify.annotations.NullMarked;
