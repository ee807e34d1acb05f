package dev.troupe.testkit;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.api.Timestamps;
import dev.troupe.pki.CertificateAuthority;
import dev.troupe.pki.Identity;
import dev.troupe.pki.Pem;
import java.io.IOException;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Base64;
import java.util.Date;
import java.util.concurrent.atomic.AtomicLong;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.cert.X509CertificateHolder;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.bouncycastle.pkcs.jcajce.JcaPKCS10CertificationRequest;

/** Stands in for another project's signer of PodCertificateRequests. It returns the status that a test then writes. */
public final class StandInSigner {
    /** The user annotation whose value is the path of the certificate's URI. */
    public static final String PATH = "example.com/path";

    /** A CA without a name, as the signer of Kubernetes' conformance tests has. The JDK cannot read it. */
    public static final String NAMELESS_CA = """
            -----BEGIN CERTIFICATE-----
            MIHzMIGmoAMCAQICFBXzjpZ7wBs0Htcedia2PqiFpot+MAUGAytlcDAAMB4XDTI3
            MDEwNDE3MDQyNFoXDTM3MDEwMTE3MDQyNFowADAqMAUGAytlcAMhAID0TmdMbHfy
            1EJlSEJe7sFIh9kRinHpDirdVkpB8hlfozIwMDAPBgNVHRMBAf8EBTADAQH/MB0G
            A1UdDgQWBBQEy5W0fostogci4JZEMwxC7KMgZjAFBgMrZXADQQAQd1I9EpqAzuPo
            lbb1keK4eA7Mu1wd9Rs3T/7w16EERt1gLwgte0RXUMCuw6gigIHmmC13B3fI5IR8
            Gal1aPoE
            -----END CERTIFICATE-----
            """;

    private final Identity authority =
            CertificateAuthority.create("signer of tests", Instant.now()).self();
    private final AtomicLong serial = new AtomicLong();

    /** Returns the CA in PEM. */
    public String authority() {
        return Pem.certificate(authority.certificate());
    }

    /** Issues a certificate for as long as the request allows, which is to be renewed after half of that time. */
    public ObjectNode issue(JsonNode request, Instant now) {
        long seconds = request.at("/spec/maxExpirationSeconds").asLong(86_400);
        return answer("Issued", now)
                .put("certificateChain", Pem.certificate(sign(request.path("spec"), now, now.plusSeconds(seconds))))
                .put("notBefore", Timestamps.format(now))
                .put("beginRefreshAt", Timestamps.format(now.plusSeconds(seconds / 2)))
                .put("notAfter", Timestamps.format(now.plusSeconds(seconds)));
    }

    /** Returns a status with only a condition, such as {@code Denied}. */
    public static ObjectNode answer(String type, Instant now) {
        ObjectNode status = Json.object();
        status.putArray("conditions")
                .addObject()
                .put("type", type)
                .put("status", "True")
                .put("reason", "Test")
                .put("message", "so it is")
                .put("lastTransitionTime", Timestamps.format(now));
        return status;
    }

    private X509Certificate sign(JsonNode spec, Instant from, Instant until) {
        String uri = "spiffe://example.com/" + Json.text(spec.path("unverifiedUserAnnotations"), PATH);
        try {
            var stub =
                    new JcaPKCS10CertificationRequest(Base64.getDecoder().decode(Json.text(spec, "stubPKCS10Request")));
            X509CertificateHolder signed = new JcaX509v3CertificateBuilder(
                            authority.certificate(),
                            BigInteger.valueOf(serial.incrementAndGet()),
                            Date.from(from),
                            Date.from(until),
                            new X500Name("CN=" + Json.text(spec, "podName")),
                            stub.getPublicKey())
                    .addExtension(
                            Extension.subjectAlternativeName,
                            false,
                            new GeneralNames(new GeneralName(GeneralName.uniformResourceIdentifier, uri)))
                    .build(new JcaContentSignerBuilder("SHA256withECDSA").build(authority.key()));
            return new JcaX509CertificateConverter().getCertificate(signed);
        } catch (IOException | GeneralSecurityException | OperatorCreationException e) {
            throw new IllegalStateException("cannot sign the request", e);
        }
    }
}
