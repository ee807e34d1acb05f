package dev.troupe.protocol.node;

import java.net.URI;

/** A stream that a container runtime is ready to serve at this URL. */
public record RuntimeStream(URI uri, StreamCheck check) {
    public static RuntimeStream unchecked(URI uri) {
        return new RuntimeStream(uri, StreamCheck.NONE);
    }
}
