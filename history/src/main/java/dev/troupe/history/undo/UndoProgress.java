package dev.troupe.history.undo;

import com.fasterxml.jackson.core.JsonProcessingException;
import dev.troupe.api.ApiException;
import dev.troupe.api.Json;
import dev.troupe.protocol.history.UndoAnswer;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The response to an undo. A client that follows it gets a line for each event, and stops the undo by disconnecting. Other
 * clients get only the report, and their undo runs to its end, also if a browser's tab is closed.
 */
final class UndoProgress {
    private final OutputStream out;
    private final boolean follows;
    private boolean writing;
    private @Nullable IOException lost;

    UndoProgress(OutputStream out, boolean follows) {
        this.out = out;
        this.follows = follows;
    }

    /** @param content a text, a record or a tree */
    void send(String event, Object content) {
        if (follows) {
            sendLine(Map.of(event, content));
        }
    }

    void beginWriting(UndoAnswer plan) {
        writing = true;
        send("planned", plan);
    }

    /** Sends a blank, which JSON allows before a document. That also keeps proxies from closing an idle connection. */
    void requireClient() throws IOException {
        if (follows || writing) {
            flush(" ");
        }
        if (follows && lost != null) {
            throw lost;
        }
    }

    void end(UndoAnswer report) {
        if (follows) {
            send("report", report);
        } else {
            sendLine(report);
        }
    }

    void fail(ApiException refusal) {
        if (!follows) {
            throw refusal;
        }
        send("error", refusal.toStatus());
    }

    private void sendLine(Object content) {
        try {
            flush(Json.mapper().writeValueAsString(content) + "\n");
        } catch (JsonProcessingException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void flush(String text) {
        try {
            if (lost == null) {
                out.write(text.getBytes(StandardCharsets.UTF_8));
                out.flush();
            }
        } catch (IOException e) {
            lost = e;
        }
    }
}
