package dev.troupe.service.ingress.adapter;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.Failures;
import dev.troupe.api.Json;
import dev.troupe.service.ingress.plan.RoutingTable;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.KeyCertOptions;
import io.vertx.core.net.PemKeyCertOptions;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.cert.X509Certificate;
import java.util.Base64;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Stream;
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
    private static final Integer DNS_NAME = 2;

    private final RoutingTable names;
    private final PemKeyCertOptions byDefault;
    private final Map<String, KeyManagerFactory> secrets = new ConcurrentHashMap<>();

    /**
     * @param names find the Secret for a name
     * @param certificatePem the default certificate
     * @param keyPem its key, PKCS#8
     */
    public CertificateStore(RoutingTable names, String certificatePem, String keyPem) {
        this.names = names;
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
        secrets.put(name, read(secret));
    }

    /** The Secret was deleted, or no Ingress names it any more. */
    void remove(String name) {
        secrets.remove(name);
    }

    /** The DNS names of a certificate that {@link #read} has returned, in lower case. */
    public static List<String> names(KeyManagerFactory keys) throws GeneralSecurityException {
        X509KeyManager manager = (X509KeyManager) keys.getKeyManagers()[0];
        Collection<List<?>> names = manager.getCertificateChain(alias(manager))[0].getSubjectAlternativeNames();
        return Stream.ofNullable(names)
                .flatMap(Collection::stream)
                .filter(name -> name.getFirst().equals(DNS_NAME))
                .map(name -> name.get(1).toString().toLowerCase(Locale.ROOT))
                .toList();
    }

    /**
     * The certificate and key of a Secret.
     *
     * @throws GeneralSecurityException with the reason if they are invalid
     */
    public static KeyManagerFactory read(JsonNode secret) throws GeneralSecurityException {
        PemKeyCertOptions pem =
                new PemKeyCertOptions().setCertValue(data(secret, CERTIFICATE)).setKeyValue(data(secret, KEY));
        KeyManagerFactory factory;
        try {
            factory = pem.getKeyManagerFactory(null); // only files need Vert.x
        } catch (Exception e) { // the parser throws various exceptions for invalid PEM
            throw new GeneralSecurityException(UNREADABLE + Failures.text(e), e);
        }
        checkPair((X509KeyManager) factory.getKeyManagers()[0]);
        return factory;
    }

    private static Buffer data(JsonNode secret, String field) throws GeneralSecurityException {
        String encoded = Json.text(secret.path("data"), field);
        if (encoded.isEmpty()) {
            throw new GeneralSecurityException("there is no " + field);
        }
        try {
            return Buffer.buffer(Base64.getDecoder().decode(encoded));
        } catch (IllegalArgumentException e) {
            throw new GeneralSecurityException(field + " is not base64", e);
        }
    }

    /** A certificate with the key of another one would break every handshake. */
    private static void checkPair(X509KeyManager manager) throws GeneralSecurityException {
        String alias = alias(manager);
        if (!isPair(manager.getPrivateKey(alias), manager.getCertificateChain(alias)[0])) {
            throw new GeneralSecurityException(KEY + " is not the key of " + CERTIFICATE);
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
        String secret = names.secret(name);
        return secret == null ? null : secrets.get(secret);
    }
}
