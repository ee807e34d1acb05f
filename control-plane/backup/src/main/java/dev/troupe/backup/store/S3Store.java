package dev.troupe.backup.store;

import dev.troupe.api.Failures;
import dev.troupe.api.codec.TextFile;
import dev.troupe.pki.Egress;
import java.io.ByteArrayInputStream;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertPathBuilderException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.auth.credentials.AwsSessionCredentials;
import software.amazon.awssdk.auth.credentials.EnvironmentVariableCredentialsProvider;
import software.amazon.awssdk.awscore.defaultsmode.DefaultsMode;
import software.amazon.awssdk.awscore.exception.AwsErrorDetails;
import software.amazon.awssdk.core.ResponseInputStream;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.core.checksums.ResponseChecksumValidation;
import software.amazon.awssdk.core.exception.SdkClientException;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.profiles.Profile;
import software.amazon.awssdk.profiles.ProfileFile;
import software.amazon.awssdk.profiles.ProfileFileLocation;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.CommonPrefix;
import software.amazon.awssdk.services.s3.model.DeleteObjectResponse;
import software.amazon.awssdk.services.s3.model.GetObjectResponse;
import software.amazon.awssdk.services.s3.model.LifecycleRule;
import software.amazon.awssdk.services.s3.model.S3Exception;
import software.amazon.awssdk.services.s3.model.S3Object;
import software.amazon.awssdk.utils.Md5Utils;

/** A directory in an S3 bucket. It uses only requests that servers of other makers know too. */
final class S3Store implements Store {
    /** A larger upload asks first. A server that refuses it on the way would close the connection, and its reason be lost. */
    private static final long LARGEST_UNANNOUNCED_BYTES = 16 << 10;

    /** An upload that is slower is given up: a socket has no timeout for writing. */
    private static final long SLOWEST_BYTES_A_SECOND = 100_000;

    private final S3Address address;
    private final Egress egress;
    private final S3Client client;

    /** The server is named explicitly, so that no setting of the SDK leads it to another one than restic. */
    S3Store(S3Address address, Optional<Path> credentials, Egress egress) {
        this.address = address;
        this.egress = egress;
        this.client = S3Client.builder()
                .httpClientBuilder(S3Http.client(egress))
                .region(Region.of(address.region()))
                .endpointOverride(address.server())
                .dualstackEnabled(false)
                .fipsEnabled(false)
                .defaultsMode(DefaultsMode.STANDARD)
                .credentialsProvider(() -> credentials(credentials))
                .requestChecksumCalculation(RequestChecksumCalculation.WHEN_REQUIRED)
                .responseChecksumValidation(ResponseChecksumValidation.WHEN_REQUIRED)
                .serviceConfiguration(s3 -> s3.chunkedEncodingEnabled(false)
                        .expectContinueThresholdInBytes(LARGEST_UNANNOUNCED_BYTES)
                        .pathStyleAccessEnabled(!address.hasBucketInHost()))
                .build();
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

    static ResticLocation forRestic(S3Address address, Optional<Path> file, String directory) throws IOException {
        try {
            return ResticLocation.of(address, directory, credentials(file));
        } catch (SdkException e) {
            throw new IOException(e.rawMessage(), e);
        }
    }

    @Override
    public List<String> list(String directory, String after) throws IOException {
        String prefix = address.prefix() + (directory.isEmpty() ? "" : directory + '/');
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
        Duration timeout = S3Http.SILENCE.plusSeconds(Files.size(content) / SLOWEST_BYTES_A_SECOND);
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
        ResponseInputStream<GetObjectResponse> content = call(
                "read " + name + " in",
                () -> client.getObject(
                        request -> request.bucket(address.bucket()).key(address.prefix() + name)));
        return new FilterInputStream(content) {
            /** Closing the content would download its rest. */
            @Override
            public void close() {
                content.abort();
            }
        };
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
        requestDeletion(name);
    }

    @Override
    public void deleteTree(String directory) throws IOException {
        List<String> names = call(
                "list",
                () -> client
                        .listObjectsV2Paginator(
                                request -> request.bucket(address.bucket()).prefix(address.prefix() + directory + '/'))
                        .contents()
                        .stream()
                        .map(object -> object.key().substring(address.prefix().length()))
                        .toList());
        for (String name : names) {
            delete(name);
        }
    }

    private DeleteObjectResponse requestDeletion(String name) throws IOException {
        return call(
                "delete " + name + " in",
                () -> client.deleteObject(
                        request -> request.bucket(address.bucket()).key(address.prefix() + name)));
    }

    /** It deletes a file and reads the answer, because asking for the bucket's versioning needs a further permission. */
    @Override
    public Optional<String> keptDeletions(String directory) throws IOException {
        String probe = directory + "/probe";
        call(
                "write to",
                () -> client.putObject(
                        request -> request.bucket(address.bucket())
                                .key(address.prefix() + probe)
                                .contentMD5(Md5Utils.md5AsBase64(new byte[0])),
                        RequestBody.empty()));
        if (!Boolean.TRUE.equals(requestDeletion(probe).deleteMarker())) {
            return Optional.empty();
        }
        String problem = "the bucket keeps deleted files as versions, so expired backups stay and take room. Give it a"
                + " lifecycle rule with NoncurrentVersionExpiration, as docs/operations/backups.md shows";
        try {
            List<LifecycleRule> rules = call("read the lifecycle rules of", this::lifecycleRules);
            boolean isSolved = LifecycleRules.removeDeletedFiles(rules, address.prefix() + directory + '/');
            return isSolved ? Optional.empty() : Optional.of(problem);
        } catch (IOException e) {
            return Optional.of(
                    problem + ". If it has one, allow s3:GetLifecycleConfiguration (" + Failures.text(e) + ')');
        }
    }

    private List<LifecycleRule> lifecycleRules() {
        try {
            return client.getBucketLifecycleConfiguration(request -> request.bucket(address.bucket()))
                    .rules();
        } catch (S3Exception e) {
            if (e.statusCode() == HttpURLConnection.HTTP_NOT_FOUND) {
                return List.of();
            }
            throw e;
        }
    }

    private <T> T call(String action, Supplier<T> request) throws IOException {
        String failed = "cannot " + action + ' ' + address + ": ";
        try {
            return request.get();
        } catch (S3Exception e) {
            // Some servers say no more than this when they have no room.
            String advice = e.statusCode() == HttpURLConnection.HTTP_INTERNAL_ERROR
                    ? " (its disk may be full; its own log has the cause)"
                    : "";
            throw new IOException(failed + "the server answers " + e.statusCode() + ' ' + reason(e) + advice, e);
        } catch (SdkException e) {
            throw new IOException(failed + untrusted(e).orElse(e.rawMessage()), e);
        }
    }

    /** An answer without an error of S3 may come from a proxy. */
    private String reason(S3Exception refusal) {
        AwsErrorDetails details = refusal.awsErrorDetails();
        if (details.errorCode() == null) {
            return details.sdkHttpResponse().statusText().orElse("") + " for " + egress.describe(address.server());
        }
        return details.errorCode() + (details.errorMessage() == null ? "" : ": " + details.errorMessage());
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
