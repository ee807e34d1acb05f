package dev.troupe.api.validation.access;

import static dev.troupe.api.validation.Manifests.create;
import static dev.troupe.api.validation.Manifests.object;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.FieldError;
import dev.troupe.api.KindDefinition;
import dev.troupe.api.Kinds;
import dev.troupe.api.Resources;
import dev.troupe.api.validation.Validation;
import java.util.List;
import org.junit.jupiter.api.Test;

class CertificateRequestValidationTest {
    private static final KindDefinition KIND = Kinds.builtIn().get(Resources.CERTIFICATE_SIGNING_REQUESTS);

    private static ObjectNode request(String signer, String usages, String conditions) {
        return object("{apiVersion: certificates.k8s.io/v1, kind: CertificateSigningRequest, metadata: {name: a},"
                + " spec: {request: eA==, signerName: " + signer + ", usages: [" + usages + "]}, status: {conditions: ["
                + conditions + "]}}");
    }

    private static ObjectNode decided(String... types) {
        StringBuilder conditions = new StringBuilder();
        for (String type : types) {
            conditions.append("{type: ").append(type).append(", status: 'True'},");
        }
        return request("example.com/a", "client auth", conditions.toString());
    }

    private static List<String> approval(ObjectNode before, ObjectNode after) {
        return Validation.update(KIND, "approval", before, after).stream()
                .map(FieldError::message)
                .toList();
    }

    @Test
    void usagesAreKnownAndUnique() {
        assertThat(create(request("example.com/a", "client auth, client auth, flying", "")))
                .hasSize(2)
                .contains("spec.usages[1]: Duplicate value: \"client auth\"")
                .anySatisfy(error -> assertThat(error).startsWith("spec.usages[2]: Unsupported value: \"flying\""));
    }

    @Test
    void theLegacySignerIsForStoredRequestsOnly() {
        ObjectNode legacy = request("kubernetes.io/legacy-unknown", "client auth", "");
        assertThat(create(legacy))
                .containsExactly(
                        "spec.signerName: Invalid value: \"kubernetes.io/legacy-unknown\": the legacy signerName"
                                + " is not allowed via this API version");
        assertThat(approval(legacy, legacy)).isEmpty();
    }

    @Test
    void decisionsStay() {
        assertThat(approval(decided(), decided("Approved"))).isEmpty();
        assertThat(approval(decided("Denied"), decided()))
                .containsExactly("status.conditions: Forbidden: updates may not remove a condition of type \"Denied\"");
        assertThat(approval(decided("Denied"), decided("Denied", "Approved")))
                .singleElement()
                .asString()
                .endsWith("Approved and Denied conditions are mutually exclusive");
        assertThat(approval(decided("Denied", "Approved"), decided("Denied", "Approved", "Failed")))
                .as("a contradiction of an earlier release")
                .isEmpty();
    }

    @Test
    void certificatesStay() {
        ObjectNode signed = decided("Approved");
        ((ObjectNode) signed.get("status")).put("certificate", "LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0t");
        assertThat(Validation.status(KIND, decided("Approved"), signed)).isEmpty();
        assertThat(Validation.status(KIND, signed, decided("Approved")))
                .extracting(FieldError::message)
                .containsExactly("status.certificate: Forbidden: updates may not modify existing certificate content");
    }
}
