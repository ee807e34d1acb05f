/** Decisions about the members of the replicated journal, as pure functions. */
@NullMarked
package dev.troupe.persistence.replication.plan;

import org.jspecify.annotations.NullMarked;
