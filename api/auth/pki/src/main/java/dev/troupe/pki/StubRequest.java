package dev.troupe.pki;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.Json;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.PublicKey;
import java.security.interfaces.ECPublicKey;
import java.security.interfaces.EdECPublicKey;
import java.security.interfaces.RSAPublicKey;
import java.util.Base64;
import java.util.List;
import java.util.Set;
import org.bouncycastle.asn1.ASN1Encodable;
import org.bouncycastle.asn1.sec.SECObjectIdentifiers;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentVerifierProviderBuilder;
import org.bouncycastle.pkcs.PKCSException;
import org.bouncycastle.pkcs.jcajce.JcaPKCS10CertificationRequest;

/** The request (PKCS#10) in a PodCertificateRequest. Only its key has a meaning. */
public final class StubRequest {
    private static final Set<Integer> RSA_BITS = Set.of(3072, 4096);
    private static final List<ASN1Encodable> CURVES =
            List.of(SECObjectIdentifiers.secp256r1, SECObjectIdentifiers.secp384r1, SECObjectIdentifiers.secp521r1);

    private final JcaPKCS10CertificationRequest request;
    private final PublicKey key;

    private StubRequest(JcaPKCS10CertificationRequest request) throws GeneralSecurityException {
        this.request = request;
        this.key = request.getPublicKey();
    }

    /**
     * Reads the {@code spec.stubPKCS10Request} of a PodCertificateRequest.
     *
     * @throws IllegalArgumentException if it is no such request
     */
    public static StubRequest of(JsonNode podCertificateRequest) {
        String base64 = Json.text(podCertificateRequest.path("spec"), "stubPKCS10Request");
        try {
            return new StubRequest(
                    new JcaPKCS10CertificationRequest(Base64.getDecoder().decode(base64)));
        } catch (IOException | GeneralSecurityException | RuntimeException e) {
            // The library reports malformed input with many types of exceptions.
            throw new IllegalArgumentException("must be a valid PKCS#10 CSR", e);
        }
    }

    public PublicKey key() {
        return key;
    }

    /** @throws IllegalArgumentException if pods cannot have such a key, or the request is not signed with it */
    public void verify() {
        verifyKeyType();
        boolean signed;
        try {
            signed = request.isSignatureValid(new JcaContentVerifierProviderBuilder().build(key));
        } catch (OperatorCreationException | PKCSException | RuntimeException e) {
            throw new IllegalArgumentException("invalid signature", e);
        }
        if (!signed) {
            throw new IllegalArgumentException("invalid signature");
        }
    }

    private void verifyKeyType() {
        if (key instanceof RSAPublicKey rsa && key.getAlgorithm().equals("RSA")) {
            if (!RSA_BITS.contains(rsa.getModulus().bitLength())) {
                throw new IllegalArgumentException("RSA keys must have modulus size 3072 or 4096");
            }
        } else if (key instanceof ECPublicKey) {
            if (!CURVES.contains(
                    request.getSubjectPublicKeyInfo().getAlgorithm().getParameters())) {
                throw new IllegalArgumentException("elliptic public keys must use curve P256, P384, or P521");
            }
        } else if (!(key instanceof EdECPublicKey edwards
                && edwards.getParams().getName().equals("Ed25519"))) {
            throw new IllegalArgumentException("unknown public key type; supported types are Ed25519, ECDSA, and RSA");
        }
    }
}
