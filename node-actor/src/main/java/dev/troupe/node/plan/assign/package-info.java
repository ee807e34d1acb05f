/** Decides which devices and CPUs a container gets. */
@NullMarked
package dev.troupe.node.plan.assign;

import org.jspecify.annotations.NullMarked;
