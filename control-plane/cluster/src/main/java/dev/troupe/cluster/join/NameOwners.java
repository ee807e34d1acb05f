package dev.troupe.cluster.join;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.ApiException;
import dev.troupe.api.Failures;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.pki.BootstrapTokenSecret;
import dev.troupe.pki.CertificateAuthority;
import dev.troupe.pki.NodeIdentity;
import dev.troupe.pki.Pem;
import dev.troupe.pki.PublicKeyHash;
import dev.troupe.pki.RevocationList;
import dev.troupe.pki.SigningRequest;
import dev.troupe.protocol.feed.Change;
import dev.troupe.protocol.feed.ChangeFeed;
import dev.troupe.protocol.feed.FeedFilter;
import dev.troupe.protocol.join.JoinRequest;
import dev.troupe.protocol.log.FailureLog;
import dev.troupe.protocol.object.ObjectClient;
import dev.troupe.protocol.object.UserInfo;
import dev.troupe.protocol.object.WriteOptions;
import dev.troupe.protocol.object.WriteRequest;
import java.security.PublicKey;
import java.security.cert.X509Certificate;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.slf4j.LoggerFactory;

/**
 * Decides which machine may have a node's name. A name is taken while its Node exists, and from a join until that Node is deleted.
 * A ConfigMap records the joins, and its resourceVersion detects two control nodes that give a name away at the same time.
 */
final class NameOwners {
    static final ResourceKey KEY = new ResourceKey(Resources.CONFIG_MAPS, "kube-system", "troupe-node-joins");

    private static final String COMPONENT = "joining";
    private static final FailureLog FAILURES = new FailureLog(LoggerFactory.getLogger(NameOwners.class), COMPONENT);
    private static final String NO_TOKEN = "-";
    private static final int ATTEMPTS = 20;
    private static final int CONFLICT = 409;
    private static final int NOT_FOUND = 404;

    private final ObjectClient objects;
    private final ChangeFeed feed;
    private final Supplier<CertificateAuthority> authority;
    private final InstantSource clock;

    /**
     * The last join under a name.
     *
     * @param key the hash of the machine's key
     * @param token the user of the last token for just this name that a machine has used
     * @param revision of the journal at that time
     */
    private record Join(String key, String token, long revision) {
        /** Parses an entry. A malformed entry, for example after a manual edit, still reserves the name. */
        static Join parse(String text) {
            List<String> words = List.of(text.split(" ", -1));
            return text.matches("\\S+ \\S+ \\d{1,18}")
                    ? new Join(words.get(0), words.get(1), Long.parseLong(words.get(2)))
                    : new Join("", NO_TOKEN, 0);
        }

        String text() {
            return key + ' ' + token + ' ' + revision;
        }
    }

    NameOwners(ObjectClient objects, ChangeFeed feed, Supplier<CertificateAuthority> authority, InstantSource clock) {
        this.objects = objects;
        this.feed = feed;
        this.authority = authority;
        this.clock = clock;
        feed.follow(FeedFilter.of(Resources.NODES), change -> {
            if (change.type() == Change.Type.DELETED) {
                Thread.startVirtualThread(() -> release(change.object().key().name(), change.revision()));
            }
        });
    }

    /** Whether the request is signed with the key of a valid certificate of the node that has this name. */
    boolean isSameMachine(JoinRequest request, PublicKey key) {
        if (request.certificate().isEmpty()) {
            return false;
        }
        try {
            X509Certificate shown = Pem.parseCertificate(request.certificate());
            boolean hasKey = shown.getPublicKey().equals(key)
                    || SigningRequest.isSignedBy(
                            request.certificateRequest(), request.signature(), shown.getPublicKey());
            return hasKey
                    && NodeIdentity.isOfNode(shown, request.name(), authority.get(), clock.instant())
                    && !feed.unreadable().contains(RevocationList.KEY)
                    && !RevocationList.of(feed.find(RevocationList.KEY)).contains(shown);
        } catch (IllegalArgumentException e) {
            throw ApiException.badRequest("the node's certificate: " + Failures.text(e));
        }
    }

    /** @throws ApiException 403 if the token is for another name */
    static void checkToken(String name, UserInfo caller) {
        boolean isForOneName =
                caller.groups().stream().anyMatch(group -> group.startsWith(BootstrapTokenSecret.NAME_GROUP_PREFIX));
        if (isForOneName && !isFor(name, caller)) {
            throw ApiException.forbidden(node(name), "this token is for another node; give its name with --node-name");
        }
    }

    private static boolean isFor(String name, UserInfo caller) {
        return caller.groups().contains(BootstrapTokenSecret.groupOfName(name));
    }

    /**
     * Records that the name belongs to the machine with this key. Blocks.
     *
     * @throws ApiException 409 if it belongs to another machine
     */
    void claim(String name, PublicKey key, UserInfo caller, boolean sameMachine) {
        String hash = PublicKeyHash.of(key).text();
        NodeIpamAllocator.join(feed.catchUp());
        update(name, last -> {
            if (!sameMachine && !isAvailable(name, hash, caller, last)) {
                throw ApiException.conflict(
                        node(name),
                        "another machine has this name, or this one has no valid certificate for it; choose another with"
                                + " --node-name, or get a token for it with `troupe token create --for-node " + name
                                + '`');
            }
            String token =
                    isFor(name, caller) ? caller.user() : last.map(Join::token).orElse(NO_TOKEN);
            return Optional.of(new Join(hash, token, feed.head()));
        });
    }

    private boolean isAvailable(String name, String hash, UserInfo caller, Optional<Join> last) {
        boolean isOthers = last.filter(join -> !join.key().equals(hash)).isPresent();
        if (isFor(name, caller)) {
            boolean isUsed =
                    last.filter(join -> join.token().equals(caller.user())).isPresent();
            return !(isUsed && isOthers);
        }
        return !isOthers && feed.find(node(name)).isEmpty();
    }

    /**
     * Frees the name of a deleted Node, unless a machine has joined under it since the deletion. If this fails, the
     * name stays taken, but a token for that name can still claim it.
     */
    private void release(String name, long deleted) {
        try {
            update(name, last -> last.filter(join -> join.revision() >= deleted));
        } catch (RuntimeException e) {
            FAILURES.warn("release the name of", node(name), e);
        }
    }

    private synchronized void update(String name, UnaryOperator<Optional<Join>> change) {
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            Optional<ObjectNode> stored = read();
            ObjectNode map = stored.orElseGet(NameOwners::emptyMap);
            ObjectNode data = Json.child(map, "data");
            Optional<Join> last = Optional.ofNullable(data.get(name)).map(text -> Join.parse(text.asText()));
            Optional<Join> next = change.apply(last);
            if (next.equals(last)) {
                return;
            }
            next.ifPresentOrElse(join -> data.put(name, join.text()), () -> data.remove(name));
            if (write(map, stored.isPresent())) {
                return;
            }
        }
        throw ApiException.timeout("cannot record the node's name: the ConfigMap " + KEY + " keeps changing", 1);
    }

    private static ObjectNode emptyMap() {
        ObjectNode map = Json.object().put("apiVersion", "v1").put("kind", "ConfigMap");
        map.putObject("metadata").put("name", KEY.name()).put("namespace", KEY.namespace());
        return map;
    }

    private Optional<ObjectNode> read() {
        try {
            return Optional.of(NodeIpamAllocator.join(objects.get(KEY)).tree());
        } catch (ApiException e) {
            if (e.code() == NOT_FOUND) {
                return Optional.empty();
            }
            throw e;
        }
    }

    /** Writes the ConfigMap. Returns false after a conflict with another write. */
    private boolean write(ObjectNode map, boolean exists) {
        WriteOptions options = WriteOptions.internal(COMPONENT, clock.instant());
        try {
            NodeIpamAllocator.join(objects.write(
                    exists
                            ? new WriteRequest.Update(KEY, "", map, options)
                            : new WriteRequest.Create(KEY, map, options)));
            return true;
        } catch (ApiException e) {
            if (e.code() == CONFLICT) {
                return false;
            }
            throw e;
        }
    }

    private static ResourceKey node(String name) {
        return ResourceKey.clusterScoped(Resources.NODES, name);
    }
}
