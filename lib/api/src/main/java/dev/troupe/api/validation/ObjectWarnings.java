package dev.troupe.api.validation;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.KindDefinition;
import dev.troupe.api.KindParts;
import dev.troupe.api.validation.common.KindWarnings;
import dev.troupe.api.validation.common.MetadataRules;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Warnings about valid objects that will not work as expected, in kube-apiserver's wording, which clients show to their
 * users. The description of a kind names its {@link KindWarnings}.
 */
public final class ObjectWarnings {
    private static final KindParts<KindWarnings> PARTS = new KindParts<>(KindWarnings.class);

    private ObjectWarnings() {}

    /** The warnings for all uses of a kind; empty unless it is deprecated. */
    public static List<String> ofKind(KindDefinition kind) {
        return of(kind).deprecation();
    }

    /** Warnings about a new object as the client sent it, without defaults. */
    public static List<String> sent(KindDefinition kind, ObjectNode object) {
        return of(kind).sent(object);
    }

    /** Warnings about a new object with its defaults. */
    public static List<String> create(KindDefinition kind, ObjectNode object) {
        KindWarnings rules = of(kind);
        List<String> warnings = new ArrayList<>();
        rules.create(object, warnings);
        rules.content(object, warnings);
        new AnnotationWarnings(warnings).check(kind, object);
        return warnings;
    }

    /** Warnings about a changed object with its defaults. */
    public static List<String> update(KindDefinition kind, ObjectNode old, ObjectNode next) {
        KindWarnings rules = of(kind);
        List<String> warnings = new ArrayList<>();
        rules.update(old, next, warnings);
        rules.content(next, warnings);
        new AnnotationWarnings(warnings).check(kind, next);
        return warnings;
    }

    /** @param propagation the policy in the request, null for none */
    public static List<String> delete(KindDefinition kind, @Nullable String propagation) {
        return of(kind).delete(propagation);
    }

    /** The warnings for a write of a custom object; {@code old} is null for a new one. */
    public static List<String> custom(@Nullable JsonNode old, JsonNode next) {
        return MetadataRules.finalizerWarnings(old == null ? MissingNode.getInstance() : old, next);
    }

    private static KindWarnings of(KindDefinition kind) {
        String name = kind.code().warnings();
        return name == null ? KindWarnings.NONE : PARTS.get(name);
    }
}
