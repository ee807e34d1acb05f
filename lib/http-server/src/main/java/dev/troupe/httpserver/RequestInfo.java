package dev.troupe.httpserver;

import io.vertx.core.http.HttpMethod;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/**
 * The meaning of a path and method, before any lookup.
 *
 * @param resourceRequest whether it names a resource; if not, only {@code verb} and {@code path} are set
 * @param verb the API verb ({@code get}, {@code list}, {@code deletecollection}, …), the method in lower case for other
 *     paths
 * @param path the path as sent
 * @param group the API group, empty for the core group
 * @param version the version of the group
 * @param namespace the namespace, or empty for cluster-scoped resources and for all namespaces
 * @param resource the plural
 * @param name the name of the object, or empty for a collection
 * @param subresource the subresource, or empty for the object itself
 */
public record RequestInfo(
        boolean resourceRequest,
        String verb,
        String path,
        String group,
        String version,
        String namespace,
        String resource,
        String name,
        String subresource) {

    private static final Set<String> LASTING_SUBRESOURCES = Set.of("attach", "exec", "proxy", "log", "portforward");

    /** The subresource that is followed by a further path, which is passed on to the target. */
    public static final String PROXY = "proxy";

    /** Parses a request as kube-apiserver's resolver does. */
    public static RequestInfo of(HttpMethod method, String path, Query query) {
        List<String> parts = PathParts.split(path);
        boolean core = !parts.isEmpty() && parts.getFirst().equals("api");
        boolean grouped = !parts.isEmpty() && parts.getFirst().equals("apis");
        int prefix = core ? 2 : 3;
        if ((!core && !grouped) || parts.size() <= prefix) {
            return other(method, path);
        }
        String group = core ? "" : parts.get(1);
        String version = parts.get(prefix - 1);
        List<String> rest = parts.subList(prefix, parts.size());
        boolean oldWatch = rest.getFirst().equals("watch") && rest.size() > 1;
        if (oldWatch) {
            rest = rest.subList(1, rest.size());
        }
        String namespace = "";
        if (rest.getFirst().equals("namespaces") && rest.size() > 2 && !isNamespaceSubresource(rest.get(2))) {
            namespace = rest.get(1);
            rest = rest.subList(2, rest.size());
        }
        String name = rest.size() > 1 ? rest.get(1) : "";
        String subresource = rest.size() > 2 ? rest.get(2) : "";
        if (rest.size() > 3 && !subresource.equals(PROXY)) {
            return other(method, path);
        }
        String verb = oldWatch && method == HttpMethod.GET ? "watch" : verb(method, name, query);
        if (subresource.equals(PROXY) && (method == HttpMethod.HEAD || method == HttpMethod.OPTIONS)) {
            verb = "get";
        }
        return new RequestInfo(true, verb, path, group, version, namespace, rest.getFirst(), name, subresource);
    }

    private static RequestInfo other(HttpMethod method, String path) {
        return new RequestInfo(false, method.name().toLowerCase(Locale.ROOT), path, "", "", "", "", "", "");
    }

    private static boolean isNamespaceSubresource(String part) {
        return part.equals("status") || part.equals("finalize");
    }

    private static String verb(HttpMethod method, String name, Query query) {
        return switch (method.name()) {
            case "POST" -> "create";
            case "GET" -> {
                if (!name.isEmpty()) {
                    yield "get";
                }
                yield query.flag("watch") ? "watch" : "list";
            }
            case "PUT" -> "update";
            case "PATCH" -> "patch";
            case "DELETE" -> name.isEmpty() ? "deletecollection" : "delete";
            default -> method.name().toLowerCase(Locale.ROOT);
        };
    }

    /** Returns the same request with another verb. */
    public RequestInfo as(String other) {
        return new RequestInfo(resourceRequest, other, path, group, version, namespace, resource, name, subresource);
    }

    /**
     * As authorization and the audit log see the request: a list or watch that selects one object by its name is about
     * this object.
     */
    public RequestInfo selecting(Query query) {
        if (!resourceRequest || !name.isEmpty() || !(verb.equals("list") || verb.equals("watch"))) {
            return this;
        }
        String selected = DemandedField.of(query, "metadata.name");
        return selected.isEmpty()
                ? this
                : new RequestInfo(true, verb, path, group, version, namespace, resource, selected, subresource);
    }

    /** Whether the request has no time limit: a watch, or a stream from a pod. */
    public boolean mayLast() {
        return resourceRequest && (verb.equals("watch") || LASTING_SUBRESOURCES.contains(subresource));
    }

    /** The part of the path after a {@link #PROXY} subresource, as sent; may be empty. */
    public String proxiedPath() {
        int before = (group.isEmpty() ? 2 : 3) + (namespace.isEmpty() ? 0 : 2) + 3;
        int at = 0;
        for (int parts = 0; parts < before; parts++) {
            at = path.indexOf('/', at + 1);
            if (at < 0) {
                return "";
            }
        }
        return path.substring(at);
    }

    /** {@code pods} or {@code deployments.apps}. */
    public String groupResource() {
        return group.isEmpty() ? resource : resource + '.' + group;
    }

    /** Whether it is a POST to a path that is no resource. */
    public boolean isPostTo(String target) {
        return !resourceRequest() && path().equals(target) && verb().equals("post");
    }
}
