/** The journal on several control nodes, each with its own database (ADR 53). {@code Replication} is the entry. */
@NullMarked
package dev.troupe.persistence.replication;

import org.jspecify.annotations.NullMarked;
