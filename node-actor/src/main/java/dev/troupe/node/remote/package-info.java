/** The agent's ports on a node without shards: a worker's view of the cluster through the control nodes' API. */
@NullMarked
package dev.troupe.node.remote;

import org.jspecify.annotations.NullMarked;
