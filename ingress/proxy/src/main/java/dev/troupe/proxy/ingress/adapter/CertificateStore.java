package dev.troupe.proxy.ingress.adapter;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.Failures;
import dev.troupe.api.Json;
import dev.troupe.proxy.ingress.plan.RoutingTable;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.KeyCertOptions;
import io.vertx.core.net.PemKeyCertOptions;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.X509KeyManager;
import org.jspecify.annotations.Nullable;

/**
 * The certificates for clients: by the server name that they request, from the Secret that an Ingress names for it,
 * otherwise a default one. Selected for each new connection, so that changes need no restart.
 */
public final class CertificateStore implements KeyCertOptions {
    /** The start of the error for a Secret without a usable certificate and key. */
    static final String UNREADABLE = "tls.crt and tls.key are not a usable certificate: ";

    private static final String CERTIFICATE = "tls.crt";
    private static final String KEY = "tls.key";

    private final RoutingTable names;
    private volatile PemKeyCertOptions byDefault = new PemKeyCertOptions();
    private final Map<String, String> problems = new ConcurrentHashMap<>();
    private final Map<String, Named> secrets = new ConcurrentHashMap<>();

    private record Named(KeyManagerFactory keys, List<String> names) {}

    /** @param names find the Secret for a name */
    CertificateStore(RoutingTable names) {
        this.names = names;
    }

    /** Sets the default certificate and its key, which must be PKCS#8 in PEM. */
    public void setDefault(String certificatePem, String keyPem) {
        this.byDefault = new PemKeyCertOptions()
                .setCertValue(Buffer.buffer(certificatePem))
                .setKeyValue(Buffer.buffer(keyPem));
    }

    /**
     * Adds or updates a Secret. An invalid one changes nothing: the previous certificate stays.
     *
     * @param name {@code namespace/name}
     * @throws GeneralSecurityException with the reason if it is invalid
     */
    void put(String name, JsonNode secret) throws GeneralSecurityException {
        KeyManagerFactory keys = read(secret);
        secrets.put(name, new Named(keys, names(keys)));
    }

    /** As {@link #put}, but the reason becomes one of the {@link #problems}. */
    public void offer(String name, JsonNode secret) {
        try {
            put(name, secret);
            problems.remove(name);
        } catch (GeneralSecurityException invalid) {
            problems.put(name, Failures.text(invalid));
        }
    }

    /** Why the last version of a Secret was refused, by its name. */
    public Map<String, String> problems() {
        return Map.copyOf(problems);
    }

    /** The Secret was deleted, or no Ingress names it any more. */
    public void remove(String name) {
        problems.remove(name);
        secrets.remove(name);
    }

    /** The DNS names of a certificate that {@link #read} has returned, in lower case. */
    public static List<String> names(KeyManagerFactory keys) throws GeneralSecurityException {
        X509KeyManager manager = (X509KeyManager) keys.getKeyManagers()[0];
        return PemKeys.dnsNames(manager.getCertificateChain(alias(manager))[0]);
    }

    /** Returns how many DNS names each certificate of a Secret has, or an empty list if they cannot be read. */
    public static List<Integer> countNames(JsonNode secret) {
        try {
            List<Integer> counts = new ArrayList<>();
            for (X509Certificate certificate : PemKeys.chain(data(secret, CERTIFICATE))) {
                counts.add(PemKeys.dnsNames(certificate).size());
            }
            return counts;
        } catch (IOException | GeneralSecurityException | RuntimeException invalid) {
            return List.of(); // the proxy reports the cause when it reads the Secret
        }
    }

    /** Whether a certificate with these {@link #names} is valid for a server name. */
    public static boolean covers(List<String> names, String serverName) {
        int dot = serverName.indexOf('.');
        return names.contains(serverName) || (dot > 0 && names.contains('*' + serverName.substring(dot)));
    }

    /**
     * The certificate and key of a Secret.
     *
     * @throws GeneralSecurityException with the reason if they are invalid
     */
    public static KeyManagerFactory read(JsonNode secret) throws GeneralSecurityException {
        String certificates = data(secret, CERTIFICATE);
        String keyPem = data(secret, KEY);
        try {
            List<X509Certificate> chain = PemKeys.chain(certificates);
            PrivateKey key = PemKeys.key(keyPem);
            // A certificate with the key of another one would break every handshake.
            if (!isPair(key, chain.getFirst())) {
                throw new GeneralSecurityException(KEY + " is not the key of " + CERTIFICATE);
            }
            return PemKeys.managers(key, chain);
        } catch (IOException | CertificateException | RuntimeException e) { // the parser throws various exceptions
            throw new GeneralSecurityException(UNREADABLE + Failures.text(e), e);
        }
    }

    private static String data(JsonNode secret, String field) throws GeneralSecurityException {
        String encoded = Json.text(secret.path("data"), field);
        if (encoded.isEmpty()) {
            throw new GeneralSecurityException("there is no " + field);
        }
        try {
            return new String(Base64.getDecoder().decode(encoded), StandardCharsets.UTF_8);
        } catch (IllegalArgumentException e) {
            throw new GeneralSecurityException(field + " is not base64", e);
        }
    }

    private static String alias(X509KeyManager manager) throws GeneralSecurityException {
        for (String type : new String[] {"RSA", "EC", "EdDSA", "Ed25519", "DSA"}) {
            String[] aliases = manager.getServerAliases(type, null);
            if (aliases != null && aliases.length > 0) {
                return aliases[0];
            }
        }
        throw new GeneralSecurityException("unknown type of certificate");
    }

    private static boolean isPair(PrivateKey key, X509Certificate certificate) throws GeneralSecurityException {
        String algorithm = switch (key.getAlgorithm().toUpperCase(Locale.ROOT)) {
            case "RSA" -> "SHA256withRSA";
            case "EC" -> "SHA256withECDSA";
            case "DSA" -> "SHA256withDSA";
            default -> "EdDSA";
        };
        byte[] proof = {1};
        Signature signature = Signature.getInstance(algorithm);
        signature.initSign(key);
        signature.update(proof);
        byte[] signed = signature.sign();
        try {
            signature.initVerify(certificate.getPublicKey());
            signature.update(proof);
            return signature.verify(signed);
        } catch (GeneralSecurityException e) {
            return false; // a key of another algorithm
        }
    }

    @Override
    public KeyCertOptions copy() {
        return this;
    }

    @Override
    public KeyManagerFactory getKeyManagerFactory(Vertx vertx) throws Exception {
        return forName("") instanceof KeyManagerFactory every ? every : byDefault.getKeyManagerFactory(vertx);
    }

    @Override
    public Function<String, @Nullable KeyManagerFactory> keyManagerFactoryMapper(Vertx vertx) {
        return name -> forName(name.toLowerCase(Locale.ROOT));
    }

    private @Nullable KeyManagerFactory forName(String name) {
        String secret = names.secret(name, each -> secrets.get(each) instanceof Named its && covers(its.names(), name));
        return secret != null && secrets.get(secret) instanceof Named found ? found.keys() : null;
    }
}
