package dev.troupe.api.validation.common;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.FieldError;
import java.util.List;

/** The rules for the metadata of an object inside another one, as the template of a custom resource. */
public final class EmbeddedMetadata {
    private EmbeddedMetadata() {}

    /** The errors with paths below {@code metadata}; empty if it is valid. Names are optional here. */
    public static List<FieldError> check(ObjectNode metadata) {
        Errors errors = new Errors();
        String name = Fields.text(metadata, "name");
        if (!name.isEmpty()) {
            errors.invalid(Path.METADATA.child("name"), name, NameRule.PATH_SEGMENT.check(name));
        }
        String namespace = Fields.text(metadata, "namespace");
        if (!namespace.isEmpty()) {
            errors.invalid(Path.METADATA.child("namespace"), namespace, Names.dnsLabel(namespace));
        }
        MetadataRules.changeable(metadata, false, errors);
        return errors.toList();
    }
}
