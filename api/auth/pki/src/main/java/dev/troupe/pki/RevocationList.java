package dev.troupe.pki;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Failures;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.protocol.feed.FeedFilter;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.object.TroupeState;
import java.math.BigInteger;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The cluster's revoked certificates, from a ConfigMap with one field for each {@link Revocation}: several
 * administrators can add fields at the same time.
 */
public final class RevocationList {
    /** The ConfigMap. */
    public static final ResourceKey KEY = TroupeState.REVOKED_CERTIFICATES;

    /** Nothing is revoked. */
    public static final RevocationList EMPTY = new RevocationList(List.of());

    private static final Logger LOG = LoggerFactory.getLogger(RevocationList.class);

    private final List<Revocation> all;
    private final Set<BigInteger> serials = new HashSet<>();
    private final Map<String, Instant> users = new HashMap<>();

    private RevocationList(List<Revocation> all) {
        this.all = List.copyOf(all);
        for (Revocation revocation : all) {
            if (revocation.serial() == null) {
                users.merge(revocation.user(), revocation.time(), (a, b) -> a.isAfter(b) ? a : b);
            } else {
                serials.add(revocation.serial());
            }
        }
    }

    /** Reads the ConfigMap. A field that cannot be read is logged, and the others stay valid. */
    public static RevocationList of(JsonNode configMap) {
        List<Revocation> all = new ArrayList<>();
        configMap.path("data").properties().forEach(field -> {
            try {
                all.add(Revocation.parse(field.getKey(), field.getValue().asText()));
            } catch (IllegalArgumentException e) {
                LOG.warn("ignored the field {} of {}: {}", field.getKey(), KEY, Failures.text(e));
            }
        });
        return new RevocationList(all);
    }

    /** Reads the ConfigMap, which may not exist. */
    public static RevocationList of(Optional<StoredObject> configMap) {
        return configMap.map(object -> of(object.tree())).orElse(EMPTY);
    }

    /** Selects the ConfigMap. */
    public static FeedFilter filter() {
        return FeedFilter.of(KEY.resource()).inNamespace(KEY.namespace()).named(KEY.name());
    }

    /** The ConfigMap with these revocations. */
    public static ObjectNode configMap(List<Revocation> revocations) {
        ObjectNode map = Json.object().put("apiVersion", "v1").put("kind", "ConfigMap");
        map.putObject("metadata").put("name", KEY.name()).put("namespace", KEY.namespace());
        ObjectNode data = map.putObject("data");
        revocations.forEach(revocation -> data.put(revocation.field(), revocation.text()));
        return map;
    }

    public List<Revocation> all() {
        return all;
    }

    /** Whether a certificate of the cluster's CA is revoked. */
    public boolean contains(X509Certificate certificate) {
        return !all.isEmpty()
                && contains(certificate, ClientCertificates.subject(certificate).user());
    }

    /** Returns whether a certificate of this user is revoked, by its serial number or by the time of its issue. */
    public boolean contains(X509Certificate certificate, String user) {
        if (serials.contains(certificate.getSerialNumber())) {
            return true;
        }
        Instant before = users.get(user);
        return before != null && CertificateAuthority.issued(certificate).isBefore(before);
    }
}
