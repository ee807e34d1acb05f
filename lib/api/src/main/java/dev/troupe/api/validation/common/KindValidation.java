package dev.troupe.api.validation.common;

import com.fasterxml.jackson.databind.node.ObjectNode;

/** The validation rules of one kind, in addition to those for metadata. */
public interface KindValidation {
    /** No rules, except that names can be part of a path. */
    KindValidation PATH_SEGMENT_NAMES = () -> NameRule.PATH_SEGMENT;

    /** No rules, except that names are DNS subdomains. */
    KindValidation SUBDOMAIN_NAMES = () -> NameRule.DNS_SUBDOMAIN;

    NameRule names();

    /** Checks a single object, new or updated. */
    default void content(ObjectNode object, Errors errors) {}

    /** Additional checks for new objects. */
    default void create(ObjectNode object, Errors errors) {}

    /** Checks a change. */
    default void update(ObjectNode old, ObjectNode next, Errors errors) {}

    /** Checks a write of the status subresource. */
    default void status(ObjectNode old, ObjectNode next, Errors errors) {}
}
