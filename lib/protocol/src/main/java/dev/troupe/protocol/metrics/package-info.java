/** What nodes, pods and containers use of processors and memory. */
@NullMarked
package dev.troupe.protocol.metrics;

import org.jspecify.annotations.NullMarked;
