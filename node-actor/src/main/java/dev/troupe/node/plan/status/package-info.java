/** Computes a pod's status from the state of its containers. */
@NullMarked
package dev.troupe.node.plan.status;

import org.jspecify.annotations.NullMarked;
