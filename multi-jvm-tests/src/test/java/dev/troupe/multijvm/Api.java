package dev.troupe.multijvm;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.Json;
import dev.troupe.pki.Identity;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.time.Duration;
import java.util.Base64;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/** The API over plain HTTP, with the client certificate of a kubeconfig: for requests that kubectl would not send. */
public final class Api {
    /** Longer than any request except watches may take. */
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private static final char[] NO_PASSWORD = new char[0];

    private final HttpClient client;
    private final String server;
    private final Duration timeout;

    private Api(HttpClient client, String server, Duration timeout) {
        this.client = client;
        this.server = server;
        this.timeout = timeout;
    }

    /**
     * A server's response.
     *
     * @param retryAfterSeconds the requested delay before a retry; 0 for none
     */
    public record Answer(int code, String body, int retryAfterSeconds) {
        public JsonNode json() {
            return Json.read(body);
        }

        /** The message of a Status. */
        public String message() {
            return json().path("message").asText();
        }

        /** The reason of a Status. */
        public String reason() {
            return json().path("reason").asText();
        }
    }

    public static Api of(Path kubeconfig) {
        return of(kubeconfig, TIMEOUT);
    }

    /** @param timeout after which a request counts as failed */
    public static Api of(Path kubeconfig, Duration timeout) {
        try {
            String text = Files.readString(kubeconfig);
            SSLContext tls = SSLContext.getInstance("TLS");
            tls.init(client(text).keyManagers(), authority(text).getTrustManagers(), null);
            HttpClient client = HttpClient.newBuilder()
                    .sslContext(tls)
                    .connectTimeout(timeout)
                    .build();
            return new Api(client, field(text, "server"), timeout);
        } catch (IOException | GeneralSecurityException e) {
            throw new IllegalStateException("cannot use " + kubeconfig, e);
        }
    }

    /** The same client for another server, with its own connections. */
    public Api at(String address) {
        return new Api(client, server.replaceFirst("//[^:/]+", "//" + address), timeout);
    }

    public Answer get(String path) {
        return send("GET", path, "application/json", "");
    }

    /** @param accept the media types that the response may have */
    public Answer get(String path, String accept) {
        return send("GET", path, "application/json", accept, new byte[0]);
    }

    public Answer post(String path, String json) {
        return send("POST", path, "application/json", json);
    }

    public Answer put(String path, String json) {
        return send("PUT", path, "application/json", json);
    }

    public Answer delete(String path) {
        return send("DELETE", path, "application/json", "");
    }

    /** @param type what kind of patch it is: merge-patch, json-patch, strategic-merge-patch or apply-patch */
    public Answer patch(String type, String path, String patch) {
        return send("PATCH", path, "application/" + type + (type.equals("apply-patch") ? "+yaml" : "+json"), patch);
    }

    public Answer send(String method, String path, String contentType, String body) {
        return send(method, path, contentType, body.getBytes(StandardCharsets.UTF_8));
    }

    /** Opens a request with a streaming response; closing the response's body ends it. */
    HttpResponse<InputStream> open(String path, String accept) {
        HttpRequest request = HttpRequest.newBuilder(URI.create(server + path))
                .header("Accept", accept)
                .build();
        try {
            return client.send(request, HttpResponse.BodyHandlers.ofInputStream());
        } catch (IOException e) {
            throw new IllegalStateException(path + " was not answered", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    public Answer send(String method, String path, String contentType, byte[] body) {
        return send(method, path, contentType, "application/json", body);
    }

    private Answer send(String method, String path, String contentType, String accept, byte[] body) {
        HttpRequest.BodyPublisher publisher =
                body.length == 0 ? HttpRequest.BodyPublishers.noBody() : HttpRequest.BodyPublishers.ofByteArray(body);
        HttpRequest request = HttpRequest.newBuilder(URI.create(server + path))
                .method(method, publisher)
                .header("Content-Type", contentType)
                .header("Accept", accept)
                .timeout(timeout)
                .build();
        try {
            // The request's own timeout ends with the response's head; its body must arrive in time as well.
            HttpResponse<String> response = client.sendAsync(request, HttpResponse.BodyHandlers.ofString())
                    .get(2 * timeout.toMillis(), TimeUnit.MILLISECONDS);
            int retryAfterSeconds =
                    (int) response.headers().firstValueAsLong("Retry-After").orElse(0);
            return new Answer(response.statusCode(), response.body(), retryAfterSeconds);
        } catch (ExecutionException | TimeoutException e) {
            throw new IllegalStateException(method + " " + path + " was not answered", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    private static Identity client(String kubeconfig) {
        return Identity.parse(
                new String(decoded(kubeconfig, "client-certificate-data"), StandardCharsets.US_ASCII),
                new String(decoded(kubeconfig, "client-key-data"), StandardCharsets.US_ASCII));
    }

    private static TrustManagerFactory authority(String kubeconfig) throws GeneralSecurityException, IOException {
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, NO_PASSWORD);
        store.setCertificateEntry("authority", certificate(decoded(kubeconfig, "certificate-authority-data")));
        TrustManagerFactory factory = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        factory.init(store);
        return factory;
    }

    private static Certificate certificate(byte[] pem) throws GeneralSecurityException {
        return CertificateFactory.getInstance("X.509").generateCertificate(new ByteArrayInputStream(pem));
    }

    private static byte[] decoded(String kubeconfig, String name) {
        return Base64.getDecoder().decode(field(kubeconfig, name));
    }

    private static String field(String kubeconfig, String name) {
        Matcher found = Pattern.compile("\\b" + name + ": *(\\S+)").matcher(kubeconfig);
        if (!found.find()) {
            throw new IllegalStateException("no " + name + " in the kubeconfig");
        }
        return found.group(1);
    }
}
