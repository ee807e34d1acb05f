package dev.troupe.pki;

import dev.troupe.api.IpAddress;
import java.io.IOException;
import java.math.BigInteger;
import java.net.InetAddress;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.security.spec.ECGenParameterSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Date;
import java.util.List;
import org.bouncycastle.asn1.DERUTF8String;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x500.X500NameBuilder;
import org.bouncycastle.asn1.x500.style.BCStyle;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509ExtensionUtils;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;

/** A cluster's own certificate authority. */
public final class CertificateAuthority {
    /** How long a CA is valid. */
    public static final Duration CA_LIFETIME = Duration.ofDays(3650);
    /** How long the certificates that it signs are valid. */
    public static final Duration LEAF_LIFETIME = Duration.ofDays(365);
    /** Certificates are valid from a little before their creation, because clocks of machines differ. */
    private static final Duration CLOCK_SKEW = Duration.ofMinutes(5);

    private static final ExtendedKeyUsage SERVER_AND_CLIENT =
            new ExtendedKeyUsage(new KeyPurposeId[] {KeyPurposeId.id_kp_serverAuth, KeyPurposeId.id_kp_clientAuth});

    private static final int SERIAL_BITS = 127;
    private static final SecureRandom RANDOM = new SecureRandom();

    private final Identity self;

    public CertificateAuthority(Identity self) {
        this.self = self;
    }

    /** Creates a new CA. */
    public static CertificateAuthority create(String commonName, Instant now) {
        KeyPair keys = newKeys();
        X500Name subject = name(commonName, List.of());
        try {
            X509v3CertificateBuilder builder = ofAuthority(subject, subject, keys.getPublic(), now);
            return new CertificateAuthority(new Identity(sign(builder, keys.getPrivate()), keys.getPrivate()));
        } catch (IOException | GeneralSecurityException e) {
            throw new IllegalStateException("cannot create a CA", e);
        }
    }

    private static X509v3CertificateBuilder ofAuthority(X500Name issuer, X500Name subject, PublicKey key, Instant now)
            throws IOException, GeneralSecurityException {
        return builder(issuer, subject, now, CA_LIFETIME, key)
                .addExtension(Extension.basicConstraints, true, new BasicConstraints(true))
                .addExtension(
                        Extension.keyUsage,
                        true,
                        new KeyUsage(KeyUsage.keyCertSign | KeyUsage.cRLSign | KeyUsage.digitalSignature))
                .addExtension(
                        Extension.subjectKeyIdentifier,
                        false,
                        new JcaX509ExtensionUtils().createSubjectKeyIdentifier(key));
    }

    /** Signs the name and key of another CA, so that who trusts this one accepts the other's certificates. */
    public X509Certificate crossSign(X509Certificate other, Instant now) {
        try {
            return sign(
                    ofAuthority(subject(self.certificate()), subject(other), other.getPublicKey(), now)
                            .addExtension(
                                    Extension.authorityKeyIdentifier,
                                    false,
                                    new JcaX509ExtensionUtils().createAuthorityKeyIdentifier(self.certificate())),
                    self.key());
        } catch (IOException | GeneralSecurityException e) {
            throw new IllegalStateException("cannot sign the CA " + other.getSubjectX500Principal(), e);
        }
    }

    private static X500Name subject(X509Certificate certificate) {
        return X500Name.getInstance(certificate.getSubjectX500Principal().getEncoded());
    }

    /**
     * Returns whether to replace a certificate: it expires soon, or was issued while the clock was ahead. A time before
     * the CA's own begin means that the clock is behind.
     */
    public boolean isDue(X509Certificate certificate, Instant now) {
        return RotationDeadline.isDue(certificate, now)
                || (now.isBefore(certificate.getNotBefore().toInstant())
                        && now.isAfter(self.certificate().getNotBefore().toInstant()));
    }

    /** Returns whether this CA has signed a certificate. */
    public boolean hasSigned(X509Certificate certificate) {
        return Authorities.hasSigned(self.certificate(), certificate);
    }

    /** Returns when a CA of this class issued a certificate, in whole seconds. */
    public static Instant issued(X509Certificate certificate) {
        return certificate.getNotBefore().toInstant().plus(CLOCK_SKEW);
    }

    /** Returns the CA's own certificate and key. */
    public Identity self() {
        return self;
    }

    /** Issues a server's certificate for these DNS names and IP addresses. */
    public Identity server(String commonName, List<String> names, Instant now) {
        ExtendedKeyUsage purpose = new ExtendedKeyUsage(KeyPurposeId.id_kp_serverAuth);
        return leaf(name(commonName, List.of()), purpose, alternativeNames(names), now);
    }

    /** Issues a client's certificate. Its common name is the user, and each organization is a group. */
    public Identity client(String user, List<String> groups, Instant now) {
        return leaf(name(user, groups), new ExtendedKeyUsage(KeyPurposeId.id_kp_clientAuth), List.of(), now);
    }

    /**
     * Issues a certificate for a node, which uses it as a server, and as the client {@code user} in {@code groups}.
     *
     * @param names the DNS names and IP addresses of the node
     */
    Identity node(String user, List<String> groups, List<String> names, Instant now) {
        return leaf(name(user, groups), SERVER_AND_CLIENT, alternativeNames(names), now);
    }

    /** Works like {@link #node}, for a key that is stored elsewhere. */
    X509Certificate nodeCertificate(PublicKey key, String user, List<String> groups, List<String> names, Instant now) {
        return certificate(name(user, groups), SERVER_AND_CLIENT, alternativeNames(names), key, now);
    }

    /**
     * Issues the certificate that a user has requested.
     *
     * @param lifetime the requested lifetime, which is limited to {@link #LEAF_LIFETIME}
     */
    public X509Certificate client(CertificateRequest request, Duration lifetime, Instant now) {
        return certificate(
                name(request.user(), request.groups()),
                new ExtendedKeyUsage(KeyPurposeId.id_kp_clientAuth),
                List.of(),
                request.key(),
                now,
                lifetime.compareTo(LEAF_LIFETIME) > 0 ? LEAF_LIFETIME : lifetime);
    }

    /**
     * Issues the certificate that a server has requested, with the DNS names and IP addresses of the request.
     *
     * @param lifetime the requested lifetime, which is limited to {@link #LEAF_LIFETIME}
     */
    public X509Certificate server(CertificateRequest request, Duration lifetime, Instant now) {
        List<GeneralName> names = request.names().stream()
                .map(name -> name.startsWith(CertificateRequest.DNS)
                        ? new GeneralName(GeneralName.dNSName, name.substring(CertificateRequest.DNS.length()))
                        : new GeneralName(GeneralName.iPAddress, name.substring(CertificateRequest.IP.length())))
                .toList();
        return certificate(
                name(request.user(), request.groups()),
                new ExtendedKeyUsage(KeyPurposeId.id_kp_serverAuth),
                names,
                request.key(),
                now,
                lifetime.compareTo(LEAF_LIFETIME) > 0 ? LEAF_LIFETIME : lifetime);
    }

    /**
     * Issues a pod's certificate, for servers and clients.
     *
     * @param names the DNS names and IP addresses of the pod
     */
    public X509Certificate pod(
            PublicKey key, String commonName, String uri, List<String> names, Instant notBefore, Instant notAfter) {
        List<GeneralName> all = new ArrayList<>(alternativeNames(names));
        all.add(new GeneralName(GeneralName.uniformResourceIdentifier, uri));
        Instant issued = notBefore.plus(CLOCK_SKEW);
        return certificate(
                name(commonName, List.of()), SERVER_AND_CLIENT, all, key, issued, Duration.between(issued, notAfter));
    }

    private static List<GeneralName> alternativeNames(List<String> names) {
        return names.stream()
                .map(CertificateAuthority::plain)
                .distinct()
                .map(name -> new GeneralName(isAddress(name) ? GeneralName.iPAddress : GeneralName.dNSName, name))
                .toList();
    }

    /** Returns whether a text is an IP address, in a notation that all clients parse in the same way. */
    public static boolean isAddress(String text) {
        return IpAddress.read(text).isPresent();
    }

    /** Returns a name in the form in which names are compared; IPv6 addresses have several notations. */
    static String plain(String name) {
        return name.indexOf(':') < 0
                ? name
                : IpAddress.of(InetAddress.ofLiteral(name)).toString();
    }

    private Identity leaf(X500Name subject, ExtendedKeyUsage purpose, List<GeneralName> names, Instant now) {
        KeyPair keys = newKeys();
        return new Identity(certificate(subject, purpose, names, keys.getPublic(), now), keys.getPrivate());
    }

    private X509Certificate certificate(
            X500Name subject, ExtendedKeyUsage purpose, List<GeneralName> names, PublicKey key, Instant now) {
        return certificate(subject, purpose, names, key, now, LEAF_LIFETIME);
    }

    private X509Certificate certificate(
            X500Name subject,
            ExtendedKeyUsage purpose,
            List<GeneralName> names,
            PublicKey key,
            Instant now,
            Duration lifetime) {
        X500Name issuer = subject(self.certificate());
        try {
            X509v3CertificateBuilder builder = builder(issuer, subject, now, lifetime, key)
                    .addExtension(Extension.basicConstraints, true, new BasicConstraints(false))
                    .addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.digitalSignature))
                    .addExtension(Extension.extendedKeyUsage, false, purpose)
                    .addExtension(
                            Extension.authorityKeyIdentifier,
                            false,
                            new JcaX509ExtensionUtils().createAuthorityKeyIdentifier(self.certificate()));
            if (!names.isEmpty()) {
                builder.addExtension(
                        Extension.subjectAlternativeName, false, new GeneralNames(names.toArray(GeneralName[]::new)));
            }
            return sign(builder, self.key());
        } catch (IOException | GeneralSecurityException e) {
            throw new IllegalStateException("cannot create a certificate for " + subject, e);
        }
    }

    private static X509v3CertificateBuilder builder(
            X500Name issuer, X500Name subject, Instant now, Duration lifetime, PublicKey key) {
        return new JcaX509v3CertificateBuilder(
                issuer,
                new BigInteger(SERIAL_BITS, RANDOM).add(BigInteger.ONE),
                Date.from(now.minus(CLOCK_SKEW)),
                Date.from(now.plus(lifetime)),
                subject,
                key);
    }

    private static X509Certificate sign(X509v3CertificateBuilder builder, PrivateKey issuer)
            throws GeneralSecurityException {
        try {
            return new JcaX509CertificateConverter()
                    .getCertificate(builder.build(new JcaContentSignerBuilder("SHA256withECDSA").build(issuer)));
        } catch (OperatorCreationException e) {
            throw new GeneralSecurityException(e);
        }
    }

    /** Returns a new key pair on the curve P-256. */
    public static KeyPair newKeys() {
        try {
            KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
            generator.initialize(new ECGenParameterSpec("secp256r1"), RANDOM);
            return generator.generateKeyPair();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this JDK does not support the curve P-256", e);
        }
    }

    static X500Name name(String commonName, List<String> organizations) {
        // Given as text, a name that begins with "#" would be read as an encoded value.
        X500NameBuilder builder = new X500NameBuilder(BCStyle.INSTANCE);
        organizations.forEach(organization -> builder.addRDN(BCStyle.O, new DERUTF8String(organization)));
        return builder.addRDN(BCStyle.CN, new DERUTF8String(commonName)).build();
    }
}
