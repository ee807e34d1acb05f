/** Collects what is needed to diagnose a cluster from afar. */
@NullMarked
package dev.troupe.cli.support;

import org.jspecify.annotations.NullMarked;
