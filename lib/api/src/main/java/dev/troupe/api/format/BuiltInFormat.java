package dev.troupe.api.format;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.FieldError;
import dev.troupe.api.FieldValidation;
import dev.troupe.api.KindDefinition;
import dev.troupe.api.codec.ObjectDecoder;
import dev.troupe.api.codec.ObjectDecoder.Decoded;
import dev.troupe.api.defaults.Defaults;
import dev.troupe.api.defaults.NewFieldDefaults;
import dev.troupe.api.defaults.ValueDefaults;
import dev.troupe.api.schema.EmptyParts;
import dev.troupe.api.schema.NormalForm;
import dev.troupe.api.schema.Schema;
import dev.troupe.api.schema.Schemas;
import dev.troupe.api.validation.Validation;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The format of a kind whose type is part of the program.
 *
 * @param typeName the type's full name, {@code io.k8s.api.core.v1.Pod}
 */
public record BuiltInFormat(KindDefinition kind, String typeName) implements ObjectFormat {
    private static final ObjectDecoder DECODER = new ObjectDecoder();

    @Override
    public Schema schema() {
        Schema schema = Schemas.builtIn().find(typeName);
        if (schema == null) {
            throw new IllegalStateException("no schema " + typeName + " for " + kind.resource());
        }
        return schema;
    }

    @Override
    public Decoded decode(byte[] body, @Nullable String contentType, FieldValidation validation) {
        return DECODER.decode(body, contentType, typeName, validation);
    }

    @Override
    public Decoded check(ObjectNode tree, FieldValidation validation) {
        return DECODER.check(tree, typeName, validation);
    }

    @Override
    public EmptyParts emptyParts() {
        return EmptyParts.of(typeName);
    }

    @Override
    public void complete(ObjectNode object) {
        NormalForm.apply(object, schema());
        Defaults.apply(kind, object);
    }

    @Override
    public void completeChanges(JsonNode before, ObjectNode next) {
        ValueDefaults.apply(kind, schema(), before, next);
        NewFieldDefaults.apply(kind, before, next);
    }

    @Override
    public List<FieldError> create(ObjectNode object) {
        return Validation.create(kind, object);
    }

    @Override
    public List<FieldError> update(String subresource, ObjectNode old, ObjectNode next, List<String> warnings) {
        return Validation.update(kind, subresource, old, next);
    }
}
