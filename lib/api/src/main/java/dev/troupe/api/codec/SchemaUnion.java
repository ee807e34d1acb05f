package dev.troupe.api.codec;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.WireFormat;
import dev.troupe.api.Json;
import dev.troupe.api.schema.FieldSchema;
import dev.troupe.api.schema.Schemas;
import dev.troupe.api.schema.TypeSchema;
import java.io.IOException;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The messages of CustomResourceDefinitions that are a schema or something else in JSON.
 *
 * @param schema the number of the field with the schema
 * @param other the number of the field with a boolean or a list
 * @param texts whether the list has texts instead of schemas
 */
record SchemaUnion(int schema, int other, boolean texts) {
    private static final String SCHEMA = "io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.JSONSchemaProps";

    private static final Map<String, SchemaUnion> BY_GO_TYPE = Map.of(
            "v1.JSONSchemaPropsOrBool", new SchemaUnion(2, 1, false),
            "v1.JSONSchemaPropsOrArray", new SchemaUnion(1, 2, false),
            "v1.JSONSchemaPropsOrStringArray", new SchemaUnion(1, 2, true));

    /** The union that is the field's type, null for other types. */
    static @Nullable SchemaUnion of(FieldSchema field) {
        return field.type() == FieldSchema.Type.ANY ? BY_GO_TYPE.get(field.goType()) : null;
    }

    static TypeSchema schemaType() {
        TypeSchema type = Schemas.builtIn().findType(SCHEMA);
        if (type == null) {
            throw new IllegalStateException("no type " + SCHEMA);
        }
        return type;
    }

    /** Reads up to the stream's limit. */
    JsonNode read(ProtobufReader reader, ValueCount count, CodedInputStream in, int depth)
            throws IOException, DecodingException {
        ObjectNode found = null;
        boolean allows = false;
        ArrayNode list = Json.array();
        for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
            int number = WireFormat.getTagFieldNumber(tag);
            boolean isMessage = WireFormat.getTagWireType(tag) == WireFormat.WIRETYPE_LENGTH_DELIMITED;
            if (number == schema && isMessage) {
                found = schema(reader, in, depth);
            } else if (number == other && !isMessage) {
                allows = in.readBool();
            } else if (number == other) {
                count.add(1);
                list.add(texts ? TextNode.valueOf(in.readString()) : schema(reader, in, depth));
            } else {
                in.skipField(tag);
            }
        }
        if (!list.isEmpty()) {
            return list;
        }
        return found == null ? BooleanNode.valueOf(allows) : found;
    }

    private static ObjectNode schema(ProtobufReader reader, CodedInputStream in, int depth)
            throws IOException, DecodingException {
        int limit = in.pushLimit(in.readRawVarint32());
        ObjectNode schema = Json.object();
        reader.message(schemaType(), in, schema, depth + 1);
        in.popLimit(limit);
        return schema;
    }
}
