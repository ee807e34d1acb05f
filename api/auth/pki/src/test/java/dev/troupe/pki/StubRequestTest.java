package dev.troupe.pki;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.util.Base64;
import java.util.HexFormat;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.bouncycastle.pkcs.jcajce.JcaPKCS10CertificationRequestBuilder;
import org.junit.jupiter.api.Test;

class StubRequestTest {
    private static byte[] request(String algorithm, int bits, String signature) throws Exception {
        KeyPairGenerator generator = KeyPairGenerator.getInstance(algorithm);
        generator.initialize(bits);
        KeyPair keys = generator.generateKeyPair();
        return new JcaPKCS10CertificationRequestBuilder(new X500Name(""), keys.getPublic())
                .build(new JcaContentSignerBuilder(signature).build(keys.getPrivate()))
                .getEncoded();
    }

    private static void assertRefused(byte[] stub, String message) {
        ObjectNode request = Json.object();
        request.putObject("spec").put("stubPKCS10Request", Base64.getEncoder().encodeToString(stub));
        assertThatThrownBy(() -> StubRequest.of(request).verify())
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(message);
    }

    @Test
    void refusesOtherTypesOfKeys() throws Exception {
        assertRefused(request("RSA", 2048, "SHA256withRSA"), "RSA keys must have modulus size 3072 or 4096");
        assertRefused(request("Ed448", 448, "Ed448"), "unknown public key type");
    }

    @Test
    void refusesAWrongSignature() throws Exception {
        byte[] stub = request("EC", 256, "SHA256withECDSA");
        stub[stub.length - 1] ^= 1;
        assertRefused(stub, "invalid signature");
    }

    @Test
    void refusesEndlessNestingWithoutOverflowingTheStack() {
        assertRefused(HexFormat.of().parseHex("3080".repeat(5000)), "must be a valid PKCS#10 CSR");
    }
}
