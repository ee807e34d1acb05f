/** Decisions about a ReplicaSet: which pods to create, adopt and delete, and its status. */
@NullMarked
package dev.troupe.workload.replicaset.plan;

import org.jspecify.annotations.NullMarked;
