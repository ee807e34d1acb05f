package dev.troupe.api.codec;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import dev.troupe.api.Json;
import dev.troupe.api.schema.Schemas;
import dev.troupe.api.schema.TypeSchema;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** Encodes responses, which Troupe creates as JSON, in Kubernetes' protobuf. Thread-safe. */
public final class ProtobufEncoder {
    /** The media type of protobuf in requests and responses. */
    public static final String MEDIA_TYPE = "application/vnd.kubernetes.protobuf";

    private static final String META_GROUP = "meta.k8s.io/";
    private static final String META_TYPES = "io.k8s.apimachinery.pkg.apis.meta.v1.";

    // The fields of runtime.Unknown, of the TypeMeta in it, and of WatchEvent with its RawExtension.
    private static final int TYPE_META = 1;
    private static final int RAW = 2;
    private static final int API_VERSION = 1;
    private static final int KIND = 2;
    private static final int EVENT_TYPE = 1;
    private static final int EVENT_OBJECT = 2;
    private static final int EXTENSION_RAW = 1;

    private static final int ENVELOPE_BYTES = 96;

    private final Schemas schemas;
    private final Map<TypeMeta, Optional<TypeSchema>> types = new ConcurrentHashMap<>();
    private final Map<String, Boolean> known = new ConcurrentHashMap<>();

    /** An encoder for the built-in types. */
    public ProtobufEncoder() {
        this(Schemas.builtIn());
    }

    public ProtobufEncoder(Schemas schemas) {
        this.schemas = schemas;
    }

    /** Whether objects of that type can be encoded in protobuf; Troupe's own kinds cannot. */
    public boolean knows(String schemaName) {
        return known.computeIfAbsent(schemaName, name -> {
            TypeSchema type = schemas.findType(name);
            return type != null && isNumbered(type);
        });
    }

    /**
     * The object or list in Kubernetes' envelope.
     *
     * @param json starts with apiVersion and kind, in any order
     * @return the encoded bytes, or null if it cannot be encoded in protobuf
     */
    public byte @Nullable [] encode(byte[] json) {
        Parts whole = inParts(json);
        return whole == null ? null : whole.start(0);
    }

    /**
     * Begins to encode an object that is too long to be encoded at once.
     *
     * @param first a JSON object with its first fields, as for {@link #encode}
     * @return an encoder for its parts, or null if it cannot be encoded in protobuf
     */
    public @Nullable Parts inParts(byte[] first) {
        try (JsonParser head = Json.mapper().createParser(first)) {
            TypeMeta meta = head(head);
            TypeSchema type = types.computeIfAbsent(meta, m -> Optional.ofNullable(find(m)))
                    .orElse(null);
            return type == null ? null : new Parts(first, meta, type);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Encodes one object as its {@link #start}, followed by any number of {@link #fields}. */
    public static final class Parts {
        private final byte[] first;
        private final TypeMeta meta;
        private final TypeSchema type;

        private Parts(byte[] first, TypeMeta meta, TypeSchema type) {
            this.first = first;
            this.meta = meta;
            this.type = type;
        }

        /**
         * The envelope and the first fields.
         *
         * @param following the length of the other parts in bytes
         */
        public byte[] start(long following) {
            ProtobufBuffer out = new ProtobufBuffer(first.length + ENVELOPE_BYTES);
            out.raw(ProtobufBody.MAGIC, 0, ProtobufBody.MAGIC.length);
            int start = out.open(TYPE_META);
            out.bytes(API_VERSION, utf8(meta.apiVersion()));
            out.bytes(KIND, utf8(meta.kind()));
            out.close(start);
            start = out.open(RAW);
            write(first, out);
            out.close(start, following);
            return out.toBytes();
        }

        /** @param json an object with further fields; an array continues that of the part before */
        public byte[] fields(byte[] json) {
            ProtobufBuffer out = new ProtobufBuffer(json.length);
            write(json, out);
            return out.toBytes();
        }

        private void write(byte[] json, ProtobufBuffer out) {
            try (JsonParser in = Json.byteParser(json)) {
                in.nextToken();
                new ProtobufWriter(json, in).message(type, out);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    /** A watch event with an object from {@link #encode}, preceded by its length in four bytes. */
    public static byte[] event(String eventType, byte[] object) {
        ProtobufBuffer out = new ProtobufBuffer(object.length + ENVELOPE_BYTES);
        out.raw(new byte[Integer.BYTES], 0, Integer.BYTES);
        out.bytes(EVENT_TYPE, utf8(eventType));
        int start = out.open(EVENT_OBJECT);
        out.bytes(EXTENSION_RAW, object);
        out.close(start);
        byte[] frame = out.toBytes();
        int length = frame.length - Integer.BYTES;
        for (int i = 0; i < Integer.BYTES; i++) {
            frame[i] = (byte) (length >>> ((Integer.BYTES - 1 - i) * Byte.SIZE));
        }
        return frame;
    }

    /** Stops reading when both fields are known. */
    private static TypeMeta head(JsonParser in) throws IOException {
        String apiVersion = "";
        String kind = "";
        if (in.nextToken() == JsonToken.START_OBJECT) {
            while ((apiVersion.isEmpty() || kind.isEmpty()) && in.nextToken() == JsonToken.FIELD_NAME) {
                String name = in.currentName();
                in.nextToken();
                switch (name) {
                    case "apiVersion" -> apiVersion = in.getValueAsString("");
                    case "kind" -> kind = in.getValueAsString("");
                    default -> in.skipChildren();
                }
            }
        }
        return new TypeMeta(apiVersion, kind);
    }

    private @Nullable TypeSchema find(TypeMeta meta) {
        TypeSchema type = meta.apiVersion().equals(META_GROUP + "v1")
                ? schemas.findType(META_TYPES + meta.kind())
                : meta.find(schemas);
        return type != null && isNumbered(type) ? type : null;
    }

    private static boolean isNumbered(TypeSchema type) {
        return type.properties().keySet().stream().anyMatch(name -> {
            var field = type.field(name);
            return field != null && field.number() > 0;
        });
    }

    private static byte[] utf8(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
