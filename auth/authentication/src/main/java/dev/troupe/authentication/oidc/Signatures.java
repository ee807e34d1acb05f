package dev.troupe.authentication.oidc;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.JWSObject;
import com.nimbusds.jose.JWSVerifier;
import com.nimbusds.jose.crypto.ECDSAVerifier;
import com.nimbusds.jose.crypto.RSASSAVerifier;
import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.jwk.JWK;
import com.nimbusds.jose.jwk.RSAKey;
import java.util.List;
import java.util.Set;

/** Verifies signatures with the public keys of an issuer. */
final class Signatures {
    /** Algorithms with a private key. With others, whoever knows the public key could sign. */
    private static final Set<JWSAlgorithm> ALGORITHMS = Set.of(
            JWSAlgorithm.RS256,
            JWSAlgorithm.RS384,
            JWSAlgorithm.RS512,
            JWSAlgorithm.PS256,
            JWSAlgorithm.PS384,
            JWSAlgorithm.PS512,
            JWSAlgorithm.ES256,
            JWSAlgorithm.ES384,
            JWSAlgorithm.ES512);

    private Signatures() {}

    /** Whether tokens may have this algorithm. */
    static boolean isAllowed(JWSHeader header) {
        return ALGORITHMS.contains(header.getAlgorithm());
    }

    /** The keys that may have signed a token: the named one, or without a name all of the same type. */
    static List<JWK> candidates(JWSHeader header, List<JWK> keys) {
        return keys.stream()
                .filter(key -> header.getKeyID() == null || header.getKeyID().equals(key.getKeyID()))
                .filter(key -> key.getAlgorithm() == null || key.getAlgorithm().equals(header.getAlgorithm()))
                .filter(key -> JWSAlgorithm.Family.RSA.contains(header.getAlgorithm())
                        ? key instanceof RSAKey
                        : key instanceof ECKey)
                .toList();
    }

    /** Whether the key has signed the token. */
    static boolean isSignedBy(JWK key, JWSObject token) {
        try {
            JWSVerifier verifier = switch (key) {
                case RSAKey rsa -> new RSASSAVerifier(rsa);
                case ECKey curve -> new ECDSAVerifier(curve);
                default -> throw new IllegalArgumentException("no key for signatures: " + key.getKeyType());
            };
            return token.verify(verifier);
        } catch (JOSEException e) {
            return false; // such as a key on another curve than the algorithm's
        }
    }
}
