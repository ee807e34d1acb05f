/** The controllers of ReplicaSets and ReplicationControllers. */
@NullMarked
package dev.troupe.workload.replicaset;

import org.jspecify.annotations.NullMarked;
