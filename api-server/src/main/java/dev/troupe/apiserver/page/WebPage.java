package dev.troupe.apiserver.page;

import dev.troupe.api.ApiException;
import dev.troupe.httpserver.Answer;
import dev.troupe.httpserver.RequestContext;
import io.vertx.core.http.HttpMethod;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Serves the files of the web page. They contain no data of the cluster, so everybody may load them. The page reads the
 * API as its user.
 */
public final class WebPage {
    private static final String ROOT = "/ui";

    /** The page runs only its own script, talks only to this server, and cannot be put into another page. */
    private static final Map<String, String> HEADERS = Map.of(
            "Content-Security-Policy",
            "default-src 'none'; script-src 'self'; style-src 'self'; connect-src 'self'; base-uri 'none';"
                    + " form-action 'none'; frame-ancestors 'none'; require-trusted-types-for 'script';"
                    + " trusted-types 'none'",
            "X-Content-Type-Options",
            "nosniff",
            "Referrer-Policy",
            "no-referrer",
            "Cross-Origin-Opener-Policy",
            "same-origin");

    /** In memory from the first request on. */
    private static final class Files {
        static final Map<String, Answer> ALL = Map.of(
                ROOT + '/', file("index.html", "text/html; charset=utf-8"),
                ROOT + "/page.js", file("page.js", "text/javascript; charset=utf-8"),
                ROOT + "/terminal.js", file("terminal.js", "text/javascript; charset=utf-8"),
                ROOT + "/page.css", file("page.css", "text/css; charset=utf-8"));
    }

    private WebPage() {}

    /** Whether a path belongs to the page. */
    public static boolean covers(@Nullable String path) {
        return path != null && (path.equals(ROOT) || path.startsWith(ROOT + '/'));
    }

    /** @throws ApiException 404 for other files, 405 for other methods */
    public static void serve(RequestContext requestContext) {
        HttpMethod method = requestContext.request().method();
        if (method != HttpMethod.GET && method != HttpMethod.HEAD) {
            throw ApiException.methodNotAllowed("the server does not allow this method on the requested resource");
        }
        String path = requestContext.request().path();
        if (path.equals(ROOT)) {
            requestContext.send(Answer.text(308, "").withHeaders(Map.of("Location", ROOT + '/')));
            return;
        }
        Answer file = Files.ALL.get(path);
        if (file == null) {
            throw ApiException.noSuchPath();
        }
        requestContext.send(file);
    }

    private static Answer file(String name, String contentType) {
        try (InputStream in = WebPage.class.getResourceAsStream(name)) {
            return new Answer(200, contentType, Objects.requireNonNull(in, name).readAllBytes(), List.of(), HEADERS);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
