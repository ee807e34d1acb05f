package dev.troupe.authentication;

import dev.troupe.pki.ClientCertificates;
import dev.troupe.pki.RevocationList;
import dev.troupe.protocol.feed.Change;
import dev.troupe.protocol.feed.ChangeFeed;
import dev.troupe.protocol.object.UserInfo;
import io.vertx.core.http.HttpConnection;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/**
 * Follows the cluster's {@link RevocationList}, and closes the connections of certificates that are added to it, so that
 * their watches and streams end. Thread-safe.
 */
public final class RevokedCertificates {
    /** Enough for the response to an administrator who revokes the certificate that the request used. */
    private static final int GRACE_MILLIS = 500;

    private final Map<HttpConnection, ClientCertificates.Certified> connections =
            Collections.synchronizedMap(new WeakHashMap<>());
    private final ChangeFeed feed;
    private volatile RevocationList list;

    /** Reads the existing list and subscribes to changes. */
    public RevokedCertificates(ChangeFeed feed) {
        this.feed = feed;
        ChangeFeed.Listing existing = feed.list(RevocationList.filter());
        list = RevocationList.of(existing.objects().stream().findFirst());
        feed.subscribe(RevocationList.filter(), existing.revision(), this::changed);
    }

    private void changed(Change change) {
        list = change.type() == Change.Type.DELETED
                ? RevocationList.EMPTY
                : RevocationList.of(change.object().tree());
        close(this::contains);
    }

    /** Closes the connections with these certificates. */
    void close(Predicate<ClientCertificates.Certified> refused) {
        Map<HttpConnection, ClientCertificates.Certified> open;
        synchronized (connections) {
            open = new HashMap<>(connections);
        }
        open.forEach((connection, certified) -> {
            if (refused.test(certified)) {
                connection.shutdown(GRACE_MILLIS, TimeUnit.MILLISECONDS);
            }
        });
    }

    boolean contains(ClientCertificates.Certified certified) {
        UserInfo caller = certified.caller();
        return list.contains(certified.certificate(), caller.user())
                || (feed.unreadable().contains(RevocationList.KEY) && !isNeededForRepair(caller));
    }

    /** While the list cannot be read, any certificate may be revoked. Only administrators and the cluster's own parts go on. */
    private static boolean isNeededForRepair(UserInfo caller) {
        return caller.groups().contains(UserInfo.MASTERS) || caller.user().startsWith("system:");
    }

    /** Closes the connection when its certificate is revoked. */
    void follow(HttpConnection connection, ClientCertificates.Certified certified) {
        connections.put(connection, certified);
    }
}
