package dev.troupe.node.port;

import java.io.IOException;
import java.util.concurrent.CompletableFuture;

/** Carries questions about images to other nodes. */
public interface PeerLink {
    /** The path of shared images on a node's endpoint. */
    String PATH = "/troupe/shared-images";

    int MAX_QUESTION_BYTES = 4096;
    int MAX_ANSWER_BYTES = 1 << 20;

    /** The other end. */
    interface Answers {
        byte[] answer(String asker, byte[] question) throws IOException;
    }

    /** Does not block. Cancelling the result ends the request. */
    CompletableFuture<byte[]> ask(String node, byte[] question);
}
