package dev.troupe.persistence.replication;

import dev.troupe.api.Json;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;

/**
 * A kind of question between members. Questions and answers are records, sent as JSON; an answer of bytes is sent as it is.
 *
 * @param name the name of the topic; it must not change, so that members of different versions understand each other
 */
public record Topic<Q, A>(String name, Class<Q> question, Class<A> answer) {
    /** A question or an answer without content. */
    public record Nothing() {}

    static byte[] encode(Object value) {
        try {
            return value instanceof byte[] bytes ? bytes : Json.mapper().writeValueAsBytes(value);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static <T> T decode(byte[] bytes, Class<T> type) {
        try {
            return type == byte[].class ? type.cast(bytes) : Json.mapper().readValue(bytes, type);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * The bytes of a question: a line with the topic and the member, and then its content.
     *
     * @param member the id of the member that is meant, since another one may have its address now; empty for any
     */
    public byte[] request(String member, Q content) {
        String text = name + ' ' + member + '\n' + new String(encode(content), StandardCharsets.UTF_8);
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
