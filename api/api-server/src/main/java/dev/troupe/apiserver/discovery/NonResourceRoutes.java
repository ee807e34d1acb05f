package dev.troupe.apiserver.discovery;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.ApiException;
import dev.troupe.api.Json;
import dev.troupe.api.openapi.OpenApiDocuments;
import dev.troupe.apiserver.health.HealthHandler;
import dev.troupe.apiserver.resource.ResourceRegistry;
import dev.troupe.apiserver.resource.ServedResources;
import dev.troupe.httpserver.Answer;
import dev.troupe.httpserver.HealthMetrics;
import dev.troupe.httpserver.MetricsAnswer;
import dev.troupe.httpserver.RequestContext;
import dev.troupe.serviceaccount.IssuerDocuments;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Serves paths that do not refer to a resource. */
public final class NonResourceRoutes {
    private final HealthHandler health;
    private final Version version = new Version();
    private final Discovery discovery;
    private final OpenApi openApi;
    private final ResourceRegistry resources;
    private final @Nullable IssuerDocuments issuer;
    private final String serverAddress;

    /**
     * @param serverAddress {@code host:port} for {@code /api}
     * @param issuer the documents of the token issuer, or null for an API that issues no tokens
     */
    public NonResourceRoutes(
            HealthHandler health,
            ResourceRegistry resources,
            OpenApiDocuments documents,
            String serverAddress,
            @Nullable IssuerDocuments issuer,
            GroupExtension extension) {
        this.issuer = issuer;
        this.serverAddress = serverAddress;
        this.health = health;
        this.resources = resources;
        this.discovery = new Discovery(resources, serverAddress, extension);
        this.openApi = new OpenApi(documents, resources, extension);
    }

    /** @throws ApiException 404 for an unknown API path */
    public Answer answer(String sentPath, RequestContext requestContext) {
        String path = withoutLastSlash(sentPath);
        Answer answer = find(path, requestContext);
        if (answer != null) {
            return answer;
        }
        if (path.startsWith("/api/") || path.startsWith("/apis/")) {
            throw ApiException.noSuchPath();
        }
        return Answer.text(404, "404 page not found\n");
    }

    private @Nullable Answer find(String path, RequestContext requestContext) {
        if (path.equals("/")) {
            return index();
        }
        if (path.equals("/version")) {
            return version.answer();
        }
        if (issuer != null && path.equals("/.well-known/openid-configuration")) {
            return Answer.json(200, issuer.configuration(serverAddress));
        }
        if (issuer != null && path.equals("/openid/v1/jwks")) {
            return Answer.json(200, issuer.keys());
        }
        if (path.equals(HealthMetrics.PATH)) {
            return MetricsAnswer.of(requestContext, health.metrics());
        }
        Answer answer = health.answer(path, requestContext.query());
        if (answer == null) {
            answer = discovery.answer(path, requestContext);
        }
        return answer == null ? openApi.answer(path, requestContext) : answer;
    }

    private static String withoutLastSlash(String path) {
        int end = path.length();
        while (end > 1 && path.charAt(end - 1) == '/') {
            end--;
        }
        return path.substring(0, end);
    }

    private Answer index() {
        TreeSet<String> paths = new TreeSet<>();
        for (String path : new String[] {
            "/api",
            "/apis",
            "/healthz",
            "/livez",
            "/metrics",
            HealthMetrics.PATH,
            "/openapi/v2",
            "/openapi/v3",
            "/readyz",
            "/version"
        }) {
            paths.add(path);
        }
        ServedResources listed = resources.listed();
        for (String group : listed.groups()) {
            String path = group.isEmpty() ? "/api" : "/apis/" + group;
            paths.add(path);
            listed.versions(group).forEach(name -> paths.add(path + '/' + name));
        }
        ObjectNode index = Json.object();
        GroupDocuments.addAll(index.putArray("paths"), paths);
        return Answer.json(200, index);
    }
}
