package dev.troupe.nodeprocess.logging;

import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.ThrowableProxyUtil;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.protocol.object.StoredObject;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.slf4j.event.KeyValuePair;

/** Formats messages as one JSON object a line. */
final class JsonLines {
    private final String node;

    /** @param node this node's name */
    JsonLines(String node) {
        this.node = node;
    }

    byte[] encode(ILoggingEvent event) {
        ObjectNode line = Json.object()
                .put("time", event.getInstant().toString())
                .put("level", event.getLevel().toString())
                .put("logger", event.getLoggerName())
                .put("node", node)
                .put("message", event.getFormattedMessage());
        ResourceKey object = object(event.getArgumentArray());
        if (object != null) {
            line.put("object", object.toString());
            line.set("objectRef", reference(object));
        }
        if (event.getKeyValuePairs() != null) {
            for (KeyValuePair pair : event.getKeyValuePairs()) {
                if (pair.value != null) {
                    line.put(pair.key, pair.value.toString());
                }
            }
        }
        if (event.getThrowableProxy() != null) {
            line.put("error", ThrowableProxyUtil.asString(event.getThrowableProxy()));
        }
        byte[] json = Json.write(line);
        byte[] withEnd = Arrays.copyOf(json, json.length + 1);
        withEnd[json.length] = '\n';
        return withEnd;
    }

    /** The object in the fields that an audit event has for it. */
    private static ObjectNode reference(ResourceKey object) {
        int dot = object.resource().indexOf('.');
        ObjectNode reference = Json.object()
                .put("resource", dot < 0 ? object.resource() : object.resource().substring(0, dot));
        if (!object.namespace().isEmpty()) {
            reference.put("namespace", object.namespace());
        }
        reference.put("name", object.name());
        if (dot >= 0) {
            reference.put("apiGroup", object.resource().substring(dot + 1));
        }
        return reference;
    }

    /** The object that a message is about: the first of its arguments that is one. */
    private static @Nullable ResourceKey object(Object @Nullable [] arguments) {
        return arguments == null
                ? null
                : Arrays.stream(arguments)
                        .map(argument -> switch (argument) {
                            case ResourceKey key -> key;
                            case StoredObject stored -> stored.key();
                            case null, default -> null;
                        })
                        .filter(Objects::nonNull)
                        .findFirst()
                        .orElse(null);
    }
}
