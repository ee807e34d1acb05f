/** Clients that work while the cluster has faults, and record what they did. */
@NullMarked
package dev.troupe.consistencytests.client;

import org.jspecify.annotations.NullMarked;
