/** Decisions about the node itself: its registration, status and shutdown, and which pods it admits. */
@NullMarked
package dev.troupe.node.plan.node;

import org.jspecify.annotations.NullMarked;
