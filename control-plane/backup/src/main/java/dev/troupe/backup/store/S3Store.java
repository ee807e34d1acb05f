package dev.troupe.backup.store;

import dev.troupe.api.Failures;
import dev.troupe.api.codec.TextFile;
import dev.troupe.pki.Egress;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertPathBuilderException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLSocketFactory;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.auth.credentials.AwsSessionCredentials;
import software.amazon.awssdk.auth.credentials.EnvironmentVariableCredentialsProvider;
import software.amazon.awssdk.awscore.defaultsmode.DefaultsMode;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.core.checksums.ResponseChecksumValidation;
import software.amazon.awssdk.core.exception.SdkClientException;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.profiles.Profile;
import software.amazon.awssdk.profiles.ProfileFile;
import software.amazon.awssdk.profiles.ProfileFileLocation;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.S3ClientBuilder;
import software.amazon.awssdk.services.s3.model.CommonPrefix;
import software.amazon.awssdk.services.s3.model.S3Exception;
import software.amazon.awssdk.services.s3.model.S3Object;
import software.amazon.awssdk.utils.Md5Utils;

/** A folder in an S3 bucket. It uses only requests that servers of other makers know too. */
final class S3Store implements Store {
    private static final int CONNECT_MILLIS = 5_000;
    private static final int SILENCE_MILLIS = 30_000;

    /** An upload that is slower is given up: a socket has no timeout for writing. */
    private static final long SLOWEST_BYTES_A_SECOND = 100_000;

    private final S3Address address;
    private final S3Client client;

    S3Store(S3Address address, Optional<Path> credentials, Egress egress) {
        this.address = address;
        SSLSocketFactory tls = Egress.context(egress.trust()).getSocketFactory();
        S3ClientBuilder builder = S3Client.builder()
                .httpClient(UrlConnectionHttpClient.create(url -> connect(url, egress, tls)))
                .region(Region.of(address.region()))
                .defaultsMode(DefaultsMode.STANDARD)
                .credentialsProvider(() -> credentials(credentials))
                .requestChecksumCalculation(RequestChecksumCalculation.WHEN_REQUIRED)
                .responseChecksumValidation(ResponseChecksumValidation.WHEN_REQUIRED)
                .serviceConfiguration(s3 -> s3.chunkedEncodingEnabled(false)
                        .pathStyleAccessEnabled(address.endpoint().isPresent()));
        address.endpoint().ifPresent(builder::endpointOverride);
        this.client = builder.build();
    }

    private static HttpURLConnection connect(URI url, Egress egress, SSLSocketFactory tls) {
        HttpURLConnection connection;
        try {
            Proxy proxy = egress.proxies().select(url).getFirst();
            connection = (HttpURLConnection) url.toURL().openConnection(proxy);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        connection.setConnectTimeout(CONNECT_MILLIS);
        connection.setReadTimeout(SILENCE_MILLIS);
        if (connection instanceof HttpsURLConnection secure) {
            secure.setSSLSocketFactory(tls);
        }
        return connection;
    }

    /** Read for each request, so that new keys need no restart. No metadata service is asked. */
    private static AwsCredentials credentials(Optional<Path> file) {
        if (file.isEmpty() && System.getenv("AWS_ACCESS_KEY_ID") != null) {
            return EnvironmentVariableCredentialsProvider.create().resolveCredentials();
        }
        Path path = file.orElseGet(ProfileFileLocation::credentialsFilePath);
        if (Files.notExists(path)) {
            throw SdkClientException.create("there are no keys for the bucket: " + path + " does not exist");
        }
        Profile profile;
        try {
            profile = ProfileFile.builder()
                    .type(ProfileFile.Type.CREDENTIALS)
                    .content(new ByteArrayInputStream(TextFile.read(path).getBytes(StandardCharsets.UTF_8)))
                    .build()
                    .profile("default")
                    .orElseThrow(() -> new IllegalArgumentException("it has no section [default]"));
        } catch (IOException | IllegalArgumentException e) {
            throw SdkClientException.create("cannot read the keys in " + path + ": " + Failures.text(e));
        }
        UnaryOperator<String> required =
                name -> profile.property(name).orElseThrow(() -> SdkClientException.create(path + " has no " + name));
        String id = required.apply("aws_access_key_id");
        String secret = required.apply("aws_secret_access_key");
        return profile.property("aws_session_token")
                .<AwsCredentials>map(token -> AwsSessionCredentials.create(id, secret, token))
                .orElseGet(() -> AwsBasicCredentials.create(id, secret));
    }

    /** With keys in its environment, restic asks no metadata service either. */
    static Map<String, String> forRestic(S3Address address, Optional<Path> file, String folder) throws IOException {
        AwsCredentials keys;
        try {
            keys = credentials(file);
        } catch (SdkException e) {
            throw new IOException(e.rawMessage(), e);
        }
        String amazon = "https://s3." + address.region() + ".amazonaws.com"
                + (address.region().startsWith("cn-") ? ".cn" : "");
        String server = address.endpoint().map(URI::toString).orElse(amazon).replaceAll("/+$", "");
        return Map.of(
                "RESTIC_REPOSITORY", "s3:" + server + '/' + address.bucket() + '/' + address.prefix() + folder,
                "AWS_DEFAULT_REGION", address.region(),
                "AWS_ACCESS_KEY_ID", keys.accessKeyId(),
                "AWS_SECRET_ACCESS_KEY", keys.secretAccessKey(),
                "AWS_SESSION_TOKEN", keys instanceof AwsSessionCredentials session ? session.sessionToken() : "");
    }

    @Override
    public List<String> list(String folder, String after) throws IOException {
        String prefix = address.prefix() + (folder.isEmpty() ? "" : folder + '/');
        return call(
                "list",
                () -> client
                        .listObjectsV2Paginator(request -> request.bucket(address.bucket())
                                .prefix(prefix)
                                .delimiter("/")
                                .startAfter(after.isEmpty() ? null : prefix + after))
                        .stream()
                        .flatMap(page -> Stream.concat(
                                page.contents().stream().map(S3Object::key),
                                page.commonPrefixes().stream().map(CommonPrefix::prefix)))
                        .map(key -> key.substring(prefix.length()).replace("/", ""))
                        .filter(name -> name.compareTo(after) > 0)
                        .sorted()
                        .toList());
    }

    @Override
    public void put(String name, Path content) throws IOException {
        Duration timeout = Duration.ofMillis(SILENCE_MILLIS).plusSeconds(Files.size(content) / SLOWEST_BYTES_A_SECOND);
        String checksum = Md5Utils.md5AsBase64(content.toFile());
        call(
                "write to",
                () -> client.putObject(
                        request -> request.bucket(address.bucket())
                                .key(address.prefix() + name)
                                .contentMD5(checksum)
                                .overrideConfiguration(own -> own.apiCallAttemptTimeout(timeout)),
                        RequestBody.fromFile(content)));
    }

    @Override
    public InputStream open(String name) throws IOException {
        return call(
                "read " + name + " in",
                () -> client.getObject(
                        request -> request.bucket(address.bucket()).key(address.prefix() + name)));
    }

    @Override
    public void move(String name, String target) throws IOException {
        call(
                "copy " + name + " in",
                () -> client.copyObject(request -> request.sourceBucket(address.bucket())
                        .sourceKey(address.prefix() + name)
                        .destinationBucket(address.bucket())
                        .destinationKey(address.prefix() + target)));
        delete(name);
    }

    @Override
    public void delete(String name) throws IOException {
        call(
                "delete " + name + " in",
                () -> client.deleteObject(
                        request -> request.bucket(address.bucket()).key(address.prefix() + name)));
    }

    private <T> T call(String action, Supplier<T> request) throws IOException {
        String failed = "cannot " + action + ' ' + address + ": ";
        try {
            return request.get();
        } catch (S3Exception e) {
            String said = Stream.of(
                            e.awsErrorDetails().errorCode(), e.awsErrorDetails().errorMessage())
                    .filter(Objects::nonNull)
                    .collect(Collectors.joining(": "));
            // Some servers say no more than this when they have no room.
            String advice = e.statusCode() == HttpURLConnection.HTTP_INTERNAL_ERROR
                    ? " (its disk may be full; its own log has the cause)"
                    : "";
            throw new IOException(failed + "the server answers " + e.statusCode() + ' ' + said + advice, e);
        } catch (SdkException e) {
            throw new IOException(failed + untrusted(e).orElse(e.rawMessage()), e);
        }
    }

    /** The JDK's own words for an unknown CA do not say what to do. */
    private static Optional<String> untrusted(SdkException failure) {
        return Stream.<Throwable>iterate(failure, Objects::nonNull, Throwable::getCause)
                .filter(CertPathBuilderException.class::isInstance)
                .findFirst()
                .map(_ -> "this machine does not trust the server's certificate. Add its CA to those of the system, or"
                        + " name it in SSL_CERT_FILE; a node reads them when it starts");
    }

    @Override
    public void close() {
        client.close();
    }
}
