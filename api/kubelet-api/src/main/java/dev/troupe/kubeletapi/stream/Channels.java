package dev.troupe.kubeletapi.stream;

import dev.troupe.api.ApiException;
import dev.troupe.api.Json;
import io.vertx.core.buffer.Buffer;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Maps WebSocket channels to SPDY streams.
 *
 * @param all in the order in which the streams must be opened
 * @param spdyProtocol the protocol over SPDY for clients that receive a command's result as a Status
 * @param plainSpdyProtocol the same for older clients
 */
record Channels(List<Channel> all, String spdyProtocol, String plainSpdyProtocol) {
    static final String PORT_FORWARD = "portforward.k8s.io";
    static final String WITH_STATUS = "v4.channel.k8s.io";
    static final String TYPE = "streamtype";
    static final String ERROR_TYPE = "error";
    static final String NO_RESULT = "the container runtime has ended the stream without a result";

    private static final int STDIN = 0;
    private static final int STDOUT = 1;
    private static final int STDERR = 2;
    private static final int ERROR = 3;
    private static final int RESIZE = 4;

    /**
     * One channel.
     *
     * @param number the channel's number
     * @param headers those of the stream
     * @param last whether the connection ends when all such streams have ended
     * @param fromClient whether the client may send on it
     * @param greeting the first message to the client, null for none
     */
    record Channel(
            int number,
            Map<String, String> headers,
            boolean last,
            boolean fromClient,
            byte @org.jspecify.annotations.Nullable [] greeting) {
        boolean isForErrors() {
            return ERROR_TYPE.equals(headers.get(TYPE));
        }
    }

    /** A message for the channel of errors: a Status, or a sentence. */
    static byte[] failure(String why, boolean asStatus) {
        return asStatus ? Json.write(ApiException.internal(why).toStatus()) : why.getBytes(StandardCharsets.UTF_8);
    }

    /** Whether this message on the channel for errors reports a success. */
    static boolean isSuccess(Buffer result) {
        try {
            return Json.text(Json.read(result.getBytes()), "status").equals("Success");
        } catch (UncheckedIOException notAStatus) {
            return false;
        }
    }

    /** The channels of exec and attach. An empty message informs the client that its command has started. */
    static Channels ofCommand(boolean stdin, boolean stdout, boolean stderr, boolean tty) {
        int greeted = stdout ? STDOUT : stderr ? STDERR : ERROR;
        List<Channel> all = new ArrayList<>();
        all.add(command(ERROR, ERROR_TYPE, greeted));
        if (stdin) {
            all.add(command(STDIN, "stdin", greeted));
        }
        if (stdout) {
            all.add(command(STDOUT, "stdout", greeted));
        }
        if (stderr) {
            all.add(command(STDERR, "stderr", greeted));
        }
        if (tty) {
            all.add(command(RESIZE, "resize", greeted));
        }
        return new Channels(all, WITH_STATUS, "v3.channel.k8s.io");
    }

    private static Channel command(int number, String type, int greeted) {
        return new Channel(
                number,
                Map.of(TYPE, type),
                number == ERROR,
                number == STDIN || number == RESIZE,
                number == greeted ? new byte[0] : null);
    }

    /** Two channels for each port, for data and for errors; each starts with the port's number. */
    static Channels ofPorts(List<Integer> ports) {
        List<Channel> all = new ArrayList<>();
        for (int i = 0; i < ports.size(); i++) {
            int port = ports.get(i);
            byte[] number = {(byte) port, (byte) (port >>> Byte.SIZE)};
            all.add(new Channel(2 * i + 1, port(ERROR_TYPE, port, i), true, false, number));
            all.add(new Channel(2 * i, port("data", port, i), true, true, number));
        }
        return new Channels(all, PORT_FORWARD, PORT_FORWARD);
    }

    private static Map<String, String> port(String type, int port, int request) {
        return Map.of(TYPE, type, "port", Integer.toString(port), "requestid", Integer.toString(request));
    }
}
