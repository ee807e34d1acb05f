package dev.troupe.kubeletapi.stream;

import dev.troupe.protocol.node.RuntimeStream;
import dev.troupe.protocol.node.StreamCheck;
import java.net.URI;

/** The HTTP server and URI for a stream of a pod. */
public sealed interface StreamTarget {
    String host();

    int port();

    /** Path and query, encoded. */
    String uri();

    /** Only the pod's own node can check a stream. */
    default StreamCheck check() {
        return StreamCheck.NONE;
    }

    /** {@code host:port}, as in URLs. */
    default String authority() {
        return (host().indexOf(':') < 0 ? host() : '[' + host() + ']') + ':' + port();
    }

    /** The streaming server of the container runtime on this machine. */
    record Runtime(String host, int port, String uri, StreamCheck check) implements StreamTarget {
        private static final int HTTP_PORT = 80;

        static Runtime of(RuntimeStream stream) {
            URI uri = stream.uri();
            String path = uri.getRawPath() == null || uri.getRawPath().isEmpty() ? "/" : uri.getRawPath();
            return new Runtime(
                    uri.getHost(),
                    uri.getPort() < 0 ? HTTP_PORT : uri.getPort(),
                    uri.getRawQuery() == null ? path : path + '?' + uri.getRawQuery(),
                    stream.check());
        }
    }

    /**
     * The endpoint of another node.
     *
     * @param name its certificate must be for this node
     * @param revision the node must have applied this revision before it looks for the pod
     */
    record Node(String name, String host, int port, String uri, long revision) implements StreamTarget {
        /** The header that contains {@link #revision}. */
        public static final String REVISION_HEADER = "X-Troupe-Revision";
    }
}
