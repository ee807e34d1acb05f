package dev.troupe.expression;

import dev.troupe.api.validation.common.NameRule;
import dev.troupe.api.validation.common.Names;
import dev.troupe.expression.format.TextFormats;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** Formats of texts that expressions can check by name. */
enum NamedFormat {
    DNS1123_LABEL("dns1123Label"),
    DNS1123_SUBDOMAIN("dns1123Subdomain"),
    DNS1035_LABEL("dns1035Label"),
    QUALIFIED_NAME("qualifiedName"),
    DNS1123_LABEL_PREFIX("dns1123LabelPrefix"),
    DNS1123_SUBDOMAIN_PREFIX("dns1123SubdomainPrefix"),
    DNS1035_LABEL_PREFIX("dns1035LabelPrefix"),
    LABEL_VALUE("labelValue"),
    URI("uri"),
    UUID("uuid"),
    BYTE("byte"),
    DATE("date"),
    DATE_TIME("datetime");

    private final String text;

    NamedFormat(String text) {
        this.text = text;
    }

    /** The name in expressions. */
    String text() {
        return text;
    }

    static Optional<NamedFormat> find(String text) {
        return Arrays.stream(values())
                .filter(format -> format.text.equals(text))
                .findFirst();
    }

    /** The errors in a text; empty if it has this format. */
    List<String> check(String value) {
        return switch (this) {
            case DNS1123_LABEL -> NameRule.DNS_LABEL.check(value);
            case DNS1123_SUBDOMAIN -> NameRule.DNS_SUBDOMAIN.check(value);
            case DNS1035_LABEL -> NameRule.DNS_1035_LABEL.check(value);
            case QUALIFIED_NAME -> Names.qualified(value);
            case DNS1123_LABEL_PREFIX -> NameRule.DNS_LABEL.checkPrefix(value);
            case DNS1123_SUBDOMAIN_PREFIX -> NameRule.DNS_SUBDOMAIN.checkPrefix(value);
            case DNS1035_LABEL_PREFIX -> NameRule.DNS_1035_LABEL.checkPrefix(value);
            case LABEL_VALUE -> Names.labelValue(value);
            case URI -> uri(value);
            case UUID -> asInSchemas(value, "does not match the UUID format");
            case BYTE -> asInSchemas(value, "invalid base64");
            case DATE -> asInSchemas(value, "invalid date");
            case DATE_TIME -> asInSchemas(value, "invalid datetime");
        };
    }

    private List<String> asInSchemas(String value, String error) {
        TextFormats.Format format = TextFormats.find(text);
        return format == null || format.accepts(value) ? List.of() : List.of(error);
    }

    private static List<String> uri(String value) {
        try {
            Url.parse(value);
            return List.of();
        } catch (IllegalArgumentException invalid) {
            return List.of("not an absolute URI or path");
        }
    }
}
