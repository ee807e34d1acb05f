/** What the replicated log contains, and how a member's database follows it. Knows nothing of Raft. */
@NullMarked
package dev.troupe.persistence.replication.state;

import org.jspecify.annotations.NullMarked;
