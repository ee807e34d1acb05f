package dev.troupe.httpserver;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectWriter;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import com.fasterxml.jackson.dataformat.yaml.YAMLGenerator;
import dev.troupe.api.Json;
import dev.troupe.api.codec.ProtobufEncoder;
import dev.troupe.protocol.object.LargeWork;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import java.util.Iterator;
import org.jspecify.annotations.Nullable;

/**
 * The format of a JSON response: one line; indented, with {@code ?pretty} and by default for curl, wget and browsers;
 * YAML; or protobuf.
 */
enum JsonFormat {
    COMPACT,
    PRETTY,
    YAML,
    PROTOBUF;

    /** A shorter list is converted at once, and sent as one chunk. */
    private static final int LONG_LIST_BYTES = 128 * 1024;

    private static final ProtobufEncoder PROTOBUF_ENCODER = new ProtobufEncoder();
    private static final ObjectWriter INDENTED = Json.mapper().writerWithDefaultPrettyPrinter();
    private static final String YAML_TYPE = "application/yaml";
    private static final ObjectMapper YAML_MAPPER = new ObjectMapper(new YAMLFactory()
            .disable(YAMLGenerator.Feature.WRITE_DOC_START_MARKER)
            .enable(YAMLGenerator.Feature.MINIMIZE_QUOTES)
            .enable(YAMLGenerator.Feature.ALWAYS_QUOTE_NUMBERS_AS_STRINGS));

    static JsonFormat of(HttpServerRequest request, Query query) {
        String accept = request.getHeader(HttpHeaders.ACCEPT);
        if (accept != null && (accept.contains("yaml") || accept.contains("protobuf"))) {
            JsonFormat other = otherThanJson(accept);
            if (other != null) {
                return other;
            }
        }
        boolean pretty =
                query.has("pretty") ? query.flag("pretty") : isPerson(request.getHeader(HttpHeaders.USER_AGENT));
        return pretty ? PRETTY : COMPACT;
    }

    private static @Nullable JsonFormat otherThanJson(String accept) {
        for (AcceptHeader.Clause clause : AcceptHeader.parse(accept)) {
            if (clause.covers(Answer.JSON)) {
                return null;
            }
            if (clause.covers(YAML_TYPE)) {
                return YAML;
            }
            if (clause.isProtobuf()) {
                return PROTOBUF;
            }
        }
        return null;
    }

    private static boolean isPerson(@Nullable String agent) {
        return agent != null
                && (agent.startsWith("curl") || agent.startsWith("Wget") || agent.startsWith("Mozilla/5.0"));
    }

    /** Formats the response; does not change responses that are not JSON. */
    Answer apply(Answer answer) {
        boolean plainJson = answer.contentType().startsWith(Answer.JSON)
                && answer.content().length() > 0
                && !answer.headers().containsKey("Content-Encoding");
        if (this == COMPACT || !plainJson) {
            return answer;
        }
        return switch (this) {
            case COMPACT -> answer;
            case PRETTY -> answer.withBody(answer.contentType(), Reformatting.of(answer.content(), INDENTED));
            case PROTOBUF -> {
                Body encoded = protobuf(answer.content());
                // Types without protobuf encoding, such as the server's version, are sent as JSON.
                yield encoded == null ? answer : answer.withBody(ProtobufEncoder.MEDIA_TYPE, encoded);
            }
            case YAML -> answer.withBody(YAML_TYPE, Reformatting.of(answer.content(), YAML_MAPPER.writer()));
        };
    }

    /** Whether {@link #apply} would keep an event loop from its other requests. */
    boolean isSlowFor(Answer answer) {
        return this != COMPACT && answer.content().length() > LargeWork.BYTES;
    }

    private static @Nullable Body protobuf(Body json) {
        if (!(json instanceof JsonList list) || json.length() < LONG_LIST_BYTES) {
            byte[] encoded = PROTOBUF_ENCODER.encode(json.bytes());
            return encoded == null ? null : Body.of(encoded);
        }
        ProtobufEncoder.Parts parts = PROTOBUF_ENCODER.inParts(list.withoutItems());
        if (parts == null) {
            return null;
        }
        Body items = Body.measured(() -> encoded(list.batches(), parts), json);
        return StreamedBody.after(parts.start(items.length()), items);
    }

    private static Iterator<byte[]> encoded(Iterator<byte[]> batches, ProtobufEncoder.Parts parts) {
        return new Iterator<>() {
            @Override
            public boolean hasNext() {
                return batches.hasNext();
            }

            @Override
            public byte[] next() {
                return parts.fields(batches.next());
            }
        };
    }
}
