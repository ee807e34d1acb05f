/** Tuning of a node's JVM: the actors' thread pool, the garbage collector, and metrics of mailboxes. */
@NullMarked
package dev.troupe.nodeprocess.jvm;

import org.jspecify.annotations.NullMarked;
