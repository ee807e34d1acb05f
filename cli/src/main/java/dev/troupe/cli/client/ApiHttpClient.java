package dev.troupe.cli.client;

import java.io.IOException;
import java.net.ConnectException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import javax.net.ssl.SSLContext;

/** Sends the commands' requests to control nodes and node agents. */
public final class ApiHttpClient implements AutoCloseable {
    private final Duration timeout;
    private final HttpClient http;

    /** @param timeout for connecting, and for each answer of {@link #ask} */
    public ApiHttpClient(SSLContext tls, Duration timeout) {
        this.timeout = timeout;
        this.http = HttpClient.newBuilder()
                .sslContext(tls)
                .version(HttpClient.Version.HTTP_1_1)
                .connectTimeout(timeout)
                .build();
    }

    /**
     * Sends a request whose answer is one JSON document.
     *
     * @throws IOException if there is no answer
     */
    public ApiAnswer ask(HttpRequest.Builder request) throws IOException {
        HttpResponse<byte[]> response = send(request.timeout(timeout), HttpResponse.BodyHandlers.ofByteArray());
        return ApiAnswer.of(response.statusCode(), response.headers(), response.body());
    }

    /**
     * Sends a request. The answer may take any time if the request has no timeout of its own.
     *
     * @throws IOException if there is no answer
     */
    public <T> HttpResponse<T> send(HttpRequest.Builder builder, HttpResponse.BodyHandler<T> body) throws IOException {
        HttpRequest request = builder.build();
        try {
            return http.send(request, body);
        } catch (ConnectException e) {
            throw new IOException("nothing answers at " + request.uri().getAuthority(), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted during the request to " + request.uri(), e);
        }
    }

    @Override
    public void close() {
        http.shutdownNow();
    }
}
