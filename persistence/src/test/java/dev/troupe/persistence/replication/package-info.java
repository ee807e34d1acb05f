/** Tests of the replicated journal. */
@NullMarked
package dev.troupe.persistence.replication;

import org.jspecify.annotations.NullMarked;
