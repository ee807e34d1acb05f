package dev.troupe.authentication;

import dev.troupe.protocol.object.UserInfo;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** Maps bearer tokens to users. */
@FunctionalInterface
public interface Tokens {
    /** The token's user with all groups, empty for an invalid token. Must not block: it runs on the event loop. */
    Optional<UserInfo> caller(String token);

    /** @param audiences the requested audiences for which the token is valid; empty if it has none */
    record Reviewed(UserInfo caller, List<String> audiences) {}

    /**
     * The token's owner if it is valid for one of these audiences; empty if not.
     *
     * @param audiences the audiences to accept, or an empty list for the API server
     */
    default Optional<Reviewed> review(String token, List<String> audiences) {
        return caller(token).map(caller -> new Reviewed(caller, List.of()));
    }

    /**
     * Completes when a refused token should be tried again, because a new key of its issuer is being fetched; null if it
     * is invalid.
     */
    default @Nullable CompletionStage<Void> awaited(String token) {
        return null;
    }

    /** Whether a request without a token is served at this path. */
    default boolean allowsAnonymous(String path) {
        return true;
    }

    /** These tokens, and where they do not know one, others. */
    default Tokens or(Tokens others) {
        Tokens first = this;
        return new Tokens() {
            @Override
            public Optional<UserInfo> caller(String token) {
                return first.caller(token).or(() -> others.caller(token));
            }

            @Override
            public Optional<Reviewed> review(String token, List<String> audiences) {
                return first.review(token, audiences).or(() -> others.review(token, audiences));
            }

            @Override
            public @Nullable CompletionStage<Void> awaited(String token) {
                CompletionStage<Void> awaited = first.awaited(token);
                return awaited == null ? others.awaited(token) : awaited;
            }

            @Override
            public boolean allowsAnonymous(String path) {
                return first.allowsAnonymous(path) && others.allowsAnonymous(path);
            }
        };
    }

    /** A fixed set of tokens. */
    static Tokens of(Map<String, UserInfo> callers) {
        Map<String, UserInfo> copy = Map.copyOf(callers);
        return token -> {
            byte[] offered = token.getBytes(StandardCharsets.UTF_8);
            Optional<UserInfo> found = Optional.empty();
            for (Map.Entry<String, UserInfo> entry : copy.entrySet()) {
                // Compared in constant time, so that a token cannot be guessed byte by byte.
                if (MessageDigest.isEqual(entry.getKey().getBytes(StandardCharsets.UTF_8), offered)) {
                    found = Optional.of(entry.getValue());
                }
            }
            return found;
        };
    }
}
