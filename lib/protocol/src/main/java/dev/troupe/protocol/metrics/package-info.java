/** What nodes, pods and containers use of processors and memory, and the metrics that add-ons serve. */
@NullMarked
package dev.troupe.protocol.metrics;

import org.jspecify.annotations.NullMarked;
