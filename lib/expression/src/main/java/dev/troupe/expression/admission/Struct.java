package dev.troupe.expression.admission;

import com.google.common.collect.ImmutableSet;
import dev.cel.common.types.CelType;
import dev.cel.common.types.ListType;
import dev.cel.common.types.MapType;
import dev.cel.common.types.SimpleType;
import dev.cel.common.types.StructType;
import java.util.Map;
import java.util.Optional;

/** Types with known fields. Their values are maps. */
final class Struct {
    private static final CelType TEXT = SimpleType.STRING;
    private static final CelType TEXTS = ListType.create(TEXT);

    static final StructType REQUEST = of(
            "kubernetes.AdmissionRequest",
            Map.ofEntries(
                    Map.entry("kind", type("Kind", "kind")),
                    Map.entry("resource", type("Resource", "resource")),
                    Map.entry("subResource", TEXT),
                    Map.entry("requestKind", type("Kind", "kind")),
                    Map.entry("requestResource", type("Resource", "resource")),
                    Map.entry("requestSubResource", TEXT),
                    Map.entry("name", TEXT),
                    Map.entry("namespace", TEXT),
                    Map.entry("operation", TEXT),
                    Map.entry(
                            "userInfo",
                            of(
                                    "kubernetes.UserInfo",
                                    Map.of(
                                            "username",
                                            TEXT,
                                            "uid",
                                            TEXT,
                                            "groups",
                                            TEXTS,
                                            "extra",
                                            MapType.create(TEXT, TEXTS)))),
                    Map.entry("dryRun", SimpleType.BOOL),
                    Map.entry("options", SimpleType.DYN)));

    static final StructType NAMESPACE = of(
            "kubernetes.Namespace",
            Map.of(
                    "metadata",
                    of(
                            "kubernetes.NamespaceMetadata",
                            Map.ofEntries(
                                    Map.entry("name", TEXT),
                                    Map.entry("generateName", TEXT),
                                    Map.entry("namespace", TEXT),
                                    Map.entry("labels", MapType.create(TEXT, TEXT)),
                                    Map.entry("annotations", MapType.create(TEXT, TEXT)),
                                    Map.entry("uid", TEXT),
                                    Map.entry("creationTimestamp", SimpleType.DYN),
                                    Map.entry("deletionGracePeriodSeconds", SimpleType.INT),
                                    Map.entry("deletionTimestamp", SimpleType.DYN),
                                    Map.entry("generation", SimpleType.INT),
                                    Map.entry("resourceVersion", TEXT),
                                    Map.entry("finalizers", TEXTS))),
                    "spec",
                    of("kubernetes.NamespaceSpec", Map.of("finalizers", TEXTS)),
                    "status",
                    of(
                            "kubernetes.NamespaceStatus",
                            Map.of("phase", TEXT, "conditions", ListType.create(SimpleType.DYN)))));

    private Struct() {}

    private static StructType type(String suffix, String last) {
        return of("kubernetes.GroupVersion" + suffix, Map.of("group", TEXT, "version", TEXT, last, TEXT));
    }

    @SuppressWarnings("Immutable") // the copy is, although its type does not say so
    static StructType of(String name, Map<String, CelType> types) {
        Map<String, CelType> fields = Map.copyOf(types);
        return StructType.create(
                name, ImmutableSet.copyOf(fields.keySet()), field -> Optional.ofNullable(fields.get(field)));
    }
}
