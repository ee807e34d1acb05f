package dev.troupe.apicommands.history;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.Json;
import dev.troupe.pki.client.Credentials;
import dev.troupe.pki.client.RestClient;
import dev.troupe.pki.client.RestRequest;
import dev.troupe.pki.client.RestResponse;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.URLEncoder;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Requests a cluster's history from its API. */
public final class HistoryClient implements AutoCloseable {
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(30);
    private static final int OK = 200;

    private final RestClient api;

    public HistoryClient(Credentials credentials) {
        this.api = credentials.client().connectTimeout(CONNECT_TIMEOUT).build();
    }

    /**
     * Requests JSON lines and passes them on as they arrive.
     *
     * @param what the path below {@code /troupe/}
     * @throws IOException if the cluster refuses, with its message, or the response is incomplete
     */
    public void lines(String what, Map<String, String> query, Consumer<JsonNode> each) throws IOException {
        read(open("GET", what, query), each);
    }

    /** As the other method, for a request that repeats parameters. */
    public void lines(String what, List<Map.Entry<String, String>> query, Consumer<JsonNode> each) throws IOException {
        read(open(request("GET", what, query)), each);
    }

    /** As {@link #lines}, for a request with a body. */
    public void post(String what, Map<String, String> query, JsonNode body, Consumer<JsonNode> each)
            throws IOException {
        read(open(request("POST", what, query.entrySet()).body(RestRequest.JSON, body)), each);
    }

    private static void read(InputStream answer, Consumer<JsonNode> each) throws IOException {
        try (BufferedReader reader = new BufferedReader(new InputStreamReader(answer, StandardCharsets.UTF_8))) {
            for (String line = reader.readLine(); line != null; line = reader.readLine()) {
                each.accept(Json.read(line));
            }
        } catch (UncheckedIOException e) {
            throw new IOException("the response is incomplete", e);
        }
    }

    /** The single document in the response to a request. */
    public JsonNode document(String method, String what, Map<String, String> query) throws IOException {
        try (InputStream body = open(method, what, query)) {
            return Json.read(body.readAllBytes());
        }
    }

    /** The bytes of a response; closing them ends the request. */
    public InputStream open(String method, String what, Map<String, String> query) throws IOException {
        return open(request(method, what, query.entrySet()));
    }

    private RestRequest request(String method, String what, Collection<Map.Entry<String, String>> query) {
        String parameters = query.stream()
                .map(e -> e.getKey() + '=' + URLEncoder.encode(e.getValue(), StandardCharsets.UTF_8))
                .collect(Collectors.joining("&", "?", ""));
        return api.request(method, "/troupe/" + what + parameters);
    }

    private static InputStream open(RestRequest request) throws IOException {
        HttpResponse<InputStream> response = request.stream();
        if (response.statusCode() == HistoryBusyException.CODE) {
            throw new HistoryBusyException(RestResponse.read(response).message());
        }
        if (response.statusCode() != OK) {
            throw new IOException(RestResponse.read(response).message());
        }
        return response.body();
    }

    @Override
    public void close() {
        api.close();
    }
}
