package dev.troupe.proxy.engine;

import dev.troupe.api.ResourceKey;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.routes.Access;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.commons.codec.digest.DigestUtils;
import org.jspecify.annotations.Nullable;

/**
 * Basic authentication. A hash is slow by design, so one thread computes them all, apart from the event loops, and a right password is
 * remembered. Each namespace has few places in that thread's queue, so guesses against it only delay the first request to another.
 */
final class Passwords {
    private static final int MOST_WAITING = 8;
    private static final int MOST_SECRETS = 1024;
    private static final int MOST_REMEMBERED = 1024;
    private static final int MOST_HEADER_CHARS = 512;
    private static final String SCHEME = "Basic ";
    private static final int IDLE_SECONDS = 10;
    private static final long MOST_WAIT_NANOS = TimeUnit.SECONDS.toNanos(60);
    private static final Reply BUSY = Reply.error(Reply.UNAVAILABLE, "too many passwords wait to be checked");

    private final Function<ResourceKey, Optional<StoredObject>> secrets;
    private final LinkedHashMap<Access.Basic, Users> known = new LinkedHashMap<>();

    /** The hashes in the queue, by namespace. */
    private final Map<String, Integer> waiting = new ConcurrentHashMap<>();

    private final Executor hashing = new ThreadPoolExecutor(
            0,
            1,
            IDLE_SECONDS,
            TimeUnit.SECONDS,
            new LinkedBlockingQueue<>(),
            Thread.ofPlatform().name("ingress-passwords").daemon().factory());

    /** @param checks by a digest of the credentials: those that wait, and those that have passed */
    private record Users(
            StoredObject secret, Map<String, String> hashes, Map<String, CompletableFuture<Optional<Reply>>> checks) {}

    Passwords(Function<ResourceKey, Optional<StoredObject>> secrets) {
        this.secrets = secrets;
    }

    /** Empty if the header {@code Authorization} names a user with the right password. */
    CompletionStage<Optional<Reply>> refusal(Access.Basic basic, @Nullable String header) {
        Users users = secrets.apply(basic.secret())
                .map(secret -> users(basic, secret))
                .orElse(null);
        if (users == null || users.hashes().isEmpty()) {
            return refuse(Reply.error(
                    Reply.UNAVAILABLE, "the Secret " + basic.secret().name() + " is missing or has no users"));
        }
        Reply wrong = new Reply(
                Reply.UNAUTHORIZED,
                "this needs a user and a password",
                Map.of("WWW-Authenticate", "Basic realm=\"" + basic.realm() + '"'));
        String credentials = credentials(header);
        int colon = credentials.indexOf(':');
        String hash = colon < 0 ? null : users.hashes().get(credentials.substring(0, colon));
        if (hash == null) {
            return refuse(wrong);
        }
        byte[] password = credentials.substring(colon + 1).getBytes(StandardCharsets.ISO_8859_1);
        String digest = DigestUtils.sha256Hex(hash + '\n' + credentials);
        CompletableFuture<Optional<Reply>> check = new CompletableFuture<>();
        if (users.checks().size() > MOST_REMEMBERED) {
            users.checks().clear();
        }
        if (users.checks().putIfAbsent(digest, check) instanceof CompletableFuture<Optional<Reply>> earlier) {
            return earlier;
        }
        enqueue(basic.secret().namespace(), () -> compare(password, hash, wrong), refusal -> {
            refusal.ifPresent(_ -> users.checks().remove(digest));
            check.complete(refusal);
        });
        return check;
    }

    private void enqueue(String namespace, Supplier<Optional<Reply>> work, Consumer<Optional<Reply>> result) {
        long begun = System.nanoTime();
        Consumer<Optional<Reply>> end = refusal -> {
            waiting.computeIfPresent(namespace, (_, count) -> count == 1 ? null : count - 1);
            result.accept(refusal);
        };
        if (waiting.merge(namespace, 1, Integer::sum) > MOST_WAITING) {
            end.accept(Optional.of(BUSY));
        } else {
            hashing.execute(
                    () -> end.accept(System.nanoTime() - begun > MOST_WAIT_NANOS ? Optional.of(BUSY) : work.get()));
        }
    }

    private static CompletionStage<Optional<Reply>> refuse(Reply reply) {
        return CompletableFuture.completedFuture(Optional.of(reply));
    }

    private static Optional<Reply> compare(byte[] password, String hash, Reply wrong) {
        try {
            return Htpasswd.matches(password, hash) ? Optional.empty() : Optional.of(wrong);
        } catch (RuntimeException unusable) { // the libraries throw various exceptions, whose messages quote the hash
            return Optional.of(
                    Reply.error(Reply.INVALID, "this user's hash is malformed, too slow or of an unknown type"));
        }
    }

    /** With one character for each byte; empty if there are none. */
    private static String credentials(@Nullable String header) {
        boolean basic = header != null
                && header.length() <= MOST_HEADER_CHARS
                && header.regionMatches(true, 0, SCHEME, 0, SCHEME.length());
        return header != null && basic
                ? Htpasswd.decoded(header.substring(SCHEME.length()).strip())
                : "";
    }

    private synchronized Users users(Access.Basic basic, StoredObject secret) {
        Users users = known.get(basic);
        if (users == null || !users.secret().equals(secret)) {
            users = new Users(secret, Htpasswd.users(secret.view(), basic.byKey()), new ConcurrentHashMap<>());
        }
        known.putLast(basic, users);
        if (known.size() > MOST_SECRETS) {
            known.pollFirstEntry();
        }
        return users;
    }
}
