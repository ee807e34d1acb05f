/** The replicated log and the connections between its members. The only code that uses Apache Ratis. */
@NullMarked
package dev.troupe.persistence.replication.raft;

import org.jspecify.annotations.NullMarked;
