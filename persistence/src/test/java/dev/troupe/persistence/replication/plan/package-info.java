/** Tests of the decisions about members. */
@NullMarked
package dev.troupe.persistence.replication.plan;

import org.jspecify.annotations.NullMarked;
