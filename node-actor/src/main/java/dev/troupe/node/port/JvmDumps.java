package dev.troupe.node.port;

import dev.troupe.api.ApiException;
import dev.troupe.api.ResourceKey;
import dev.troupe.protocol.node.DumpRequest;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Flow;

/** Takes dumps of the JVMs in the containers of this node. */
public interface JvmDumps {
    /** The value for a node that knows nothing of JVMs. */
    JvmDumps NONE = new JvmDumps() {};

    /** Keeps what the threads of the container's JVM are doing, if it has one. Completes within two seconds, and never fails. */
    default CompletionStage<Void> beforeKill(ResourceKey pod, String containerId) {
        return CompletableFuture.completedFuture(null);
    }

    /**
     * The answer to a request, for one subscriber.
     *
     * @param container its name, also if the request has none
     * @throws ApiException if the container does not run
     */
    default Flow.Publisher<ByteBuffer> dump(DumpRequest request, String container) {
        throw ApiException.badRequest("this node takes no dumps");
    }

    /** How many bytes of a pod's local storage may be those of a flight recording now. They count against none of its limits. Blocks briefly. */
    default long lentBytes(String podUid) {
        return 0;
    }
}
