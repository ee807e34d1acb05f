package dev.troupe.nodeprocess.tracing;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.UnknownFieldSet;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** A collector for OpenTelemetry's protocol over HTTP, which keeps the spans that it receives. */
public final class OtlpReceiver implements AutoCloseable {
    private static final int OK = 200;

    /** The numbers of fields in opentelemetry/proto/collector/trace/v1 and opentelemetry/proto/trace/v1. */
    private static final int RESOURCE_SPANS = 1;

    private static final int SCOPE_SPANS = 2;
    private static final int SPANS = 2;
    private static final int TRACE_ID = 1;
    private static final int SPAN_ID = 2;
    private static final int PARENT_SPAN_ID = 4;
    private static final int NAME = 5;
    private static final int LINKS = 13;

    private final HttpServer server;
    private final List<Received> spans = new CopyOnWriteArrayList<>();

    /**
     * A span with its identifiers in hexadecimal digits.
     *
     * @param parent empty for none
     * @param links the traces to which it has links
     */
    public record Received(String name, String trace, String id, String parent, List<String> links) {}

    /** Starts it on a free port of the loopback interface. */
    public OtlpReceiver() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/v1/traces", exchange -> {
            spans.addAll(read(exchange.getRequestBody().readAllBytes()));
            exchange.sendResponseHeaders(OK, -1);
            exchange.close();
        });
        server.start();
    }

    public String endpoint() {
        return "127.0.0.1:" + server.getAddress().getPort();
    }

    /** What has arrived so far. */
    public List<Received> spans() {
        return List.copyOf(spans);
    }

    private static List<Received> read(byte[] request) {
        return messages(ByteString.copyFrom(request), RESOURCE_SPANS).stream()
                .flatMap(resource -> messages(resource, SCOPE_SPANS).stream())
                .flatMap(scope -> messages(scope, SPANS).stream())
                .map(span -> new Received(
                        text(span, NAME),
                        hex(span, TRACE_ID),
                        hex(span, SPAN_ID),
                        hex(span, PARENT_SPAN_ID),
                        messages(span, LINKS).stream()
                                .map(link -> hex(link, TRACE_ID))
                                .toList()))
                .toList();
    }

    private static List<ByteString> messages(ByteString message, int field) {
        try {
            return UnknownFieldSet.parseFrom(message).getField(field).getLengthDelimitedList();
        } catch (InvalidProtocolBufferException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String text(ByteString message, int field) {
        return messages(message, field).getFirst().toStringUtf8();
    }

    private static String hex(ByteString message, int field) {
        return messages(message, field).stream()
                .findFirst()
                .map(bytes -> HexFormat.of().formatHex(bytes.toByteArray()))
                .orElse("");
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
