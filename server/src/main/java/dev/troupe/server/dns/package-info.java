/** The cluster's DNS on a node, and the process that stands in for it while the node's JVM is away (ADR 37). */
@NullMarked
package dev.troupe.server.dns;

import org.jspecify.annotations.NullMarked;
