/** Decisions about pods that must go when a node lacks memory or disk space. */
@NullMarked
package dev.troupe.node.plan.eviction;

import org.jspecify.annotations.NullMarked;
