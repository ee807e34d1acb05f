/** Tests of the log's commands. */
@NullMarked
package dev.troupe.persistence.replication.state;

import org.jspecify.annotations.NullMarked;
