/** Collects what is needed to diagnose a cluster from afar. */
@NullMarked
package dev.troupe.apicommands.support;

import org.jspecify.annotations.NullMarked;
