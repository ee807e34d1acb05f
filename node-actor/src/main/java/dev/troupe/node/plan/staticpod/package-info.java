/** Decisions about static pods: what a file means, which pods start and end, and what their mirror pods need. */
@NullMarked
package dev.troupe.node.plan.staticpod;

import org.jspecify.annotations.NullMarked;
