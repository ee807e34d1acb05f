package dev.troupe.pki;

import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.spec.AlgorithmParameterSpec;
import java.security.spec.ECGenParameterSpec;
import java.security.spec.NamedParameterSpec;
import java.security.spec.RSAKeyGenParameterSpec;
import java.util.Base64;
import org.bouncycastle.asn1.x500.RDN;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.bouncycastle.pkcs.jcajce.JcaPKCS10CertificationRequestBuilder;

/** The keys that a node makes for one certificate of a pod. */
public final class PodKeyPair {
    private final KeyPair keys;
    private final String stubRequest;

    private PodKeyPair(String algorithm, AlgorithmParameterSpec size, String signature) {
        try {
            KeyPairGenerator generator = KeyPairGenerator.getInstance(algorithm);
            generator.initialize(size);
            keys = generator.generateKeyPair();
            byte[] request = new JcaPKCS10CertificationRequestBuilder(new X500Name(new RDN[0]), keys.getPublic())
                    .build(new JcaContentSignerBuilder(signature).build(keys.getPrivate()))
                    .getEncoded();
            stubRequest = Base64.getEncoder().encodeToString(request);
        } catch (GeneralSecurityException | IOException | OperatorCreationException e) {
            throw new IllegalStateException("cannot create a key of the type " + algorithm, e);
        }
    }

    /**
     * Makes new keys, which takes seconds for RSA.
     *
     * @param type the {@code keyType} of a {@code podCertificate}
     * @throws IllegalArgumentException if the type is unknown
     */
    public static PodKeyPair create(String type) {
        return switch (type) {
            case "RSA3072" -> rsa(3072);
            case "RSA4096" -> rsa(4096);
            case "ECDSAP256" -> new PodKeyPair("EC", new ECGenParameterSpec("secp256r1"), "SHA256withECDSA");
            case "ECDSAP384" -> new PodKeyPair("EC", new ECGenParameterSpec("secp384r1"), "SHA384withECDSA");
            case "ECDSAP521" -> new PodKeyPair("EC", new ECGenParameterSpec("secp521r1"), "SHA512withECDSA");
            case "ED25519" -> new PodKeyPair("Ed25519", NamedParameterSpec.ED25519, "Ed25519");
            default -> throw new IllegalArgumentException("unknown key type \"" + type + "\"");
        };
    }

    /** One at a time, so that pods cannot take all processors of their node for this. */
    private static synchronized PodKeyPair rsa(int bits) {
        return new PodKeyPair("RSA", new RSAKeyGenParameterSpec(bits, RSAKeyGenParameterSpec.F4), "SHA256withRSA");
    }

    /** Returns a PKCS #10 request without any names, in DER and Base64. It proves that the node has the private key. */
    public String stubRequest() {
        return stubRequest;
    }

    /** Returns the private key as PKCS #8 in PEM. */
    public String privateKey() {
        return Pem.of("PRIVATE KEY", keys.getPrivate().getEncoded());
    }

    /** Returns whether a certificate is for these keys. */
    public boolean isCertifiedBy(ForeignCertificate certificate) {
        return certificate.isFor(keys.getPublic());
    }
}
