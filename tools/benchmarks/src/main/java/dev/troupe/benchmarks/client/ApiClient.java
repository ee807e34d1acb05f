package dev.troupe.benchmarks.client;

import dev.troupe.cli.client.Credentials;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.SSLContext;

/** Sends requests to any Kubernetes API, over HTTP/1.1 with one connection for each caller. */
public final class ApiClient {
    /** The usual media type. */
    public static final String JSON = "application/json";

    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final Pattern REVISION = Pattern.compile("\"resourceVersion\"\\s*:\\s*\"(\\d+)\"");
    private static final int MAX_SHOWN_CHARS = 200;
    private static final int NOT_FOUND = 404;
    private static final int CONFLICT = 409;
    private static final int FIRST_FAILURE = 400;

    private final URI server;
    private final HttpClient http;
    private final Duration timeout;
    private final String accept;
    private final String token;

    public ApiClient(Credentials credentials) {
        this(credentials.server(), credentials.tls(), "");
    }

    /** A client for a cluster of any distribution. */
    public ApiClient(ClusterAccess access) {
        this(access.server(), access.tls(), access.token());
    }

    private ApiClient(URI server, SSLContext tls, String token) {
        this(
                server,
                HttpClient.newBuilder()
                        .sslContext(tls)
                        .version(HttpClient.Version.HTTP_1_1)
                        .connectTimeout(Duration.ofSeconds(5))
                        .executor(Executors.newVirtualThreadPerTaskExecutor())
                        .build(),
                TIMEOUT,
                JSON,
                token);
    }

    private ApiClient(URI server, HttpClient http, Duration timeout, String accept, String token) {
        this.accept = accept;
        this.server = server;
        this.http = http;
        this.timeout = timeout;
        this.token = token;
    }

    /** The same client with this timeout for responses. */
    public ApiClient within(Duration answer) {
        return new ApiClient(server, http, answer, accept, token);
    }

    /** The same client, which requests responses in this media type. */
    public ApiClient accepting(String mediaType) {
        return new ApiClient(server, http, timeout, mediaType, token);
    }

    /** Reads a response of any format and size; returns its number of bytes. */
    public long read(String path) throws IOException, InterruptedException {
        HttpResponse<InputStream> response = http.send(request(path).GET().build(), BodyHandlers.ofInputStream());
        try (InputStream body = response.body()) {
            if (response.statusCode() >= FIRST_FAILURE) {
                throw new Refused(
                        response.statusCode(),
                        shown(new String(body.readNBytes(MAX_SHOWN_CHARS), StandardCharsets.UTF_8)));
            }
            return body.transferTo(OutputStream.nullOutputStream());
        }
    }

    public String get(String path) throws IOException, InterruptedException {
        return send(request(path).GET());
    }

    /** @param json the object to create */
    public String create(String path, String json) throws IOException, InterruptedException {
        return send(request(path).header("Content-Type", "application/json").POST(BodyPublishers.ofString(json)));
    }

    /** Sends a request without a body and without a timeout. */
    public String post(String path) throws IOException, InterruptedException {
        return send(endless(path).POST(BodyPublishers.noBody()));
    }

    /** @param json a merge patch */
    public String patch(String path, String json) throws IOException, InterruptedException {
        return send(request(path)
                .header("Content-Type", "application/merge-patch+json")
                .method("PATCH", BodyPublishers.ofString(json)));
    }

    public String delete(String path) throws IOException, InterruptedException {
        return send(request(path).DELETE());
    }

    /**
     * Sends any request, and returns refusals too.
     *
     * @param body empty for none
     */
    public HttpResponse<String> exchange(String method, String path, String contentType, String body)
            throws IOException, InterruptedException {
        HttpRequest.Builder request = body.isEmpty()
                ? request(path).method(method, BodyPublishers.noBody())
                : request(path).header("Content-Type", contentType).method(method, BodyPublishers.ofString(body));
        return http.send(request.build(), BodyHandlers.ofString());
    }

    /** Creates an object unless it exists. */
    public void ensure(String path, String json) throws IOException, InterruptedException {
        try {
            create(path, json);
        } catch (Refused e) {
            if (e.status() != CONFLICT) {
                throw e;
            }
        }
    }

    /** Whether an object exists. */
    public boolean exists(String path) throws IOException, InterruptedException {
        try {
            get(path);
            return true;
        } catch (Refused e) {
            if (e.status() == NOT_FOUND) {
                return false;
            }
            throw e;
        }
    }

    /** The first resourceVersion in a response: a list's, or an object's. */
    public static String revision(String body) {
        Matcher matcher = REVISION.matcher(body);
        if (!matcher.find()) {
            throw new IllegalArgumentException("no resourceVersion in " + shown(body));
        }
        return matcher.group(1);
    }

    HttpClient http() {
        return http;
    }

    HttpRequest.Builder request(String path) {
        return endless(path).timeout(timeout);
    }

    /** Without the client's own timeout, for streaming responses. */
    HttpRequest.Builder endless(String path) {
        HttpRequest.Builder request =
                HttpRequest.newBuilder(server.resolve(path)).header("Accept", accept);
        return token.isEmpty() ? request : request.header("Authorization", "Bearer " + token);
    }

    private String send(HttpRequest.Builder request) throws IOException, InterruptedException {
        HttpResponse<String> response = http.send(request.build(), BodyHandlers.ofString());
        if (response.statusCode() >= FIRST_FAILURE) {
            throw new Refused(response.statusCode(), shown(response.body()));
        }
        return response.body();
    }

    private static String shown(String body) {
        return body.substring(0, Math.min(MAX_SHOWN_CHARS, body.length()));
    }

    /** An error response of the server. */
    public static final class Refused extends IOException {
        private static final long serialVersionUID = 1L;

        private final int status;

        Refused(int status, String body) {
            super("HTTP " + status + ' ' + body);
            this.status = status;
        }

        public int status() {
            return status;
        }
    }
}
