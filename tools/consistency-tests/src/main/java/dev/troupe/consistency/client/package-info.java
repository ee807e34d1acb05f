/** Clients that work while the cluster has faults, and record what they did. */
@NullMarked
package dev.troupe.consistency.client;

import org.jspecify.annotations.NullMarked;
