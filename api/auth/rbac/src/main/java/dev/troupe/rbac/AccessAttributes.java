package dev.troupe.rbac;

/**
 * The attributes of a request that rules are checked against.
 *
 * @param verb the API verb, or the HTTP method in lower case for other paths
 * @param group the API group, empty for the core group and for other paths
 * @param resource the plural, empty for other paths
 * @param subresource the subresource, or empty for the object itself
 * @param name the name of the object, or empty if the request names none
 * @param path the path of a non-resource request, else empty
 */
public record AccessAttributes(
        String verb, String group, String resource, String subresource, String name, String path) {

    public static AccessAttributes resource(
            String verb, String group, String resource, String subresource, String name) {
        return new AccessAttributes(verb, group, resource, subresource, name, "");
    }

    public static AccessAttributes path(String verb, String path) {
        return new AccessAttributes(verb, "", "", "", "", path);
    }
}
