package dev.troupe.schemagenerator;

import java.util.Map;

/** Troupe's own descriptions of types and fields for which protobuf has no comment. */
final class Wording {
    static final String API_VERSION =
            "APIVersion defines the group and version of this form of the object, such as apps/v1. Servers convert "
                    + "known schemas and reject unknown ones. More info: "
                    + "https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#resources";
    static final String KIND =
            "The REST resource that this object represents, in CamelCase. Servers may infer it from the "
                    + "endpoint of the request. Cannot be updated. More info: "
                    + "https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#types-kinds";
    static final String METADATA = "Standard object's metadata. More info: "
            + "https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#metadata";
    static final String PATCH = "A change to an object, in the format that the Content-Type header specifies.";

    private static final Map<String, String> SCALARS = Map.of(
            "Quantity",
            "An amount of a resource: a decimal number with an optional suffix, decimal (n, u, m, k, M, G, T, P, E), "
                    + "binary (Ki, Mi, Gi, Ti, Pi, Ei) or an exponent (e3). 0.5 and 500m are the same amount; servers "
                    + "return a canonical form.",
            "IntOrString",
            "An integer or a string: a port's number or name, a count or a percentage.",
            "Time",
            "A time in RFC 3339 with seconds, such as 2006-01-02T15:04:05Z.",
            "MicroTime",
            "A time in RFC 3339 with microseconds, such as 2006-01-02T15:04:05.000000Z.",
            "FieldsV1",
            "A set of fields as a tree: each key is f:<name> for a field, k:<keys> for a list element with these keys, "
                    + "v:<value> for one with this value, i:<index> for one at this index, and . for the parent.",
            "RawExtension",
            "An object of any kind, stored unchanged.");

    private Wording() {}

    /** The description of a type that is a single value in JSON, empty for none. */
    static String ofScalar(String fullName) {
        return SCALARS.getOrDefault(fullName.substring(fullName.lastIndexOf('.') + 1), "");
    }
}
