package dev.troupe.workload.replicaset;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.workload.plan.Owners;
import dev.troupe.workload.replicaset.plan.ReplicaSetFacts;

/** The kinds that maintain a number of equal pods. They differ only in their names and their selector. */
enum ReplicatedKind {
    REPLICA_SET("apps/v1", "ReplicaSet", "replicaset-controller"),
    REPLICATION_CONTROLLER("v1", "ReplicationController", "replication-controller");

    private final String apiVersion;
    private final String kind;
    private final String component;

    ReplicatedKind(String apiVersion, String kind, String component) {
        this.apiVersion = apiVersion;
        this.kind = kind;
        this.component = component;
    }

    /** Whether its status tells how many pods are being deleted. */
    boolean countsTerminating() {
        return this == REPLICA_SET;
    }

    /** The name of the controller, as in events and managedFields. */
    String component() {
        return component;
    }

    /** The reference by which an object of this kind controls its pods. */
    ObjectNode reference(ReplicaSetFacts owner) {
        return Owners.controllerReference(apiVersion, kind, owner.object());
    }
}
