package dev.troupe.pki;

import dev.troupe.api.codec.TextFile;
import dev.troupe.host.file.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.security.spec.KeySpec;
import java.security.spec.PKCS8EncodedKeySpec;
import java.time.InstantSource;
import java.util.List;
import java.util.stream.Stream;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;

/**
 * A certificate and its private key.
 *
 * @param certificate the X.509 certificate
 * @param key an EC key on the curve P-256; only a {@link UserKey} may be another one
 */
public record Identity(X509Certificate certificate, PrivateKey key) {
    private static final char[] NO_PASSWORD = new char[0];

    public String certificatePem() {
        return Pem.certificate(certificate);
    }

    /** Returns the key as PKCS#8, which every version of Troupe reads: for its own files and for other nodes. */
    public String keyPem() {
        return Pem.of("PRIVATE KEY", key.getEncoded());
    }

    /** Returns the key as SEC 1, for kubeconfigs: fabric8's client takes every key in PKCS#8 for an RSA key. */
    public String sec1KeyPem() {
        return Sec1Key.pem(this);
    }

    /** Returns whether both files exist and have content. A power failure may have left them empty. */
    static boolean isStored(Path certificateFile, Path keyFile) throws IOException {
        return Files.exists(certificateFile)
                && Files.exists(keyFile)
                && Files.size(certificateFile) > 0
                && Files.size(keyFile) > 0;
    }

    /** Reads the files written by {@link #write}. */
    public static Identity read(Path certificateFile, Path keyFile) throws IOException {
        for (Path file : List.of(certificateFile, keyFile)) {
            if (Files.size(file) == 0) {
                throw new IOException(file + " is empty, perhaps after a power failure; restore it from a copy");
            }
        }
        try {
            return parse(TextFile.read(certificateFile), TextFile.read(keyFile));
        } catch (IllegalArgumentException e) {
            throw new IOException("cannot read " + certificateFile + " and " + keyFile, e);
        }
    }

    /**
     * Reads both from PEM, the key as PKCS#8 or SEC 1.
     *
     * @throws IllegalArgumentException if they have another format
     */
    public static Identity parse(String certificatePem, String keyPem) {
        X509Certificate certificate = Pem.parseCertificate(certificatePem);
        KeySpec key = Sec1Key.isFormatOf(keyPem)
                ? Sec1Key.parse(keyPem, certificate)
                : new PKCS8EncodedKeySpec(Pem.decode("PRIVATE KEY", keyPem));
        try {
            return new Identity(certificate, KeyFactory.getInstance("EC").generatePrivate(key));
        } catch (GeneralSecurityException e) {
            throw new IllegalArgumentException("not a private key on an elliptic curve", e);
        }
    }

    /** Reads a certificate without its key, as a client's copy of a CA. */
    public static X509Certificate readCertificate(Path file) throws IOException {
        try {
            return Pem.parseCertificate(TextFile.read(file));
        } catch (IllegalArgumentException e) {
            throw new IOException("cannot read " + file, e);
        }
    }

    /** Returns a TLS context for clients and servers that presents this certificate, and trusts only the given CA. */
    public SSLContext tls(X509Certificate authority, InstantSource clock) {
        return tls(Authorities.of(authority), clock);
    }

    /** Returns a TLS context that presents this certificate, and trusts CAs that may change. */
    public SSLContext tls(Authorities authorities, InstantSource clock) {
        List<X509Certificate> all = authorities.certificates();
        X509Certificate issuer = all.size() == 1
                ? all.getFirst()
                : authorities.issuerOf(certificate).orElse(all.getFirst());
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(keyManagers(issuer), new TrustManager[] {new AuthorityTrust(authorities, clock)}, null);
            return context;
        } catch (GeneralSecurityException e) {
            throw unusable(e);
        }
    }

    /** Returns key managers that present this certificate, followed by those of its issuers. */
    public KeyManager[] keyManagers(X509Certificate... issuers) {
        try {
            // A store of the type PKCS12 encrypts the key slowly on purpose. This one only exists in memory.
            KeyStore keys = KeyStore.getInstance("JKS");
            keys.load(null, NO_PASSWORD);
            Certificate[] chain =
                    Stream.concat(Stream.of(certificate), Stream.of(issuers)).toArray(Certificate[]::new);
            keys.setKeyEntry("identity", key, NO_PASSWORD, chain);
            KeyManagerFactory factory = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
            factory.init(keys, NO_PASSWORD);
            return factory.getKeyManagers();
        } catch (IOException | GeneralSecurityException e) {
            throw unusable(e);
        }
    }

    private IllegalStateException unusable(Exception cause) {
        return new IllegalStateException(
                "cannot use the certificate of " + certificate.getSubjectX500Principal(), cause);
    }

    /** Writes both as PEM, the certificate last, each file atomically and durably; only the owner can read the key. */
    public void write(Path certificateFile, Path keyFile) throws IOException {
        DurableFiles.write(keyFile, DurableFiles.Access.PRIVATE, keyPem());
        DurableFiles.write(certificateFile, DurableFiles.Access.READABLE, certificatePem());
    }
}
