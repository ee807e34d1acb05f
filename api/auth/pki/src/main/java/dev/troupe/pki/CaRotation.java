package dev.troupe.pki;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.api.view.ObjectMetaView;
import dev.troupe.protocol.join.CaRotationKeys;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The replacement of the cluster's CA, as the ConfigMap {@link CaRotationKeys#CONFIG_MAP} describes it. A step begins when all nodes
 * have reported the one before, so two nodes are at most one step apart, and accept each other.
 *
 * @param id the uid of the ConfigMap
 * @param certificate the certificate of the new CA
 * @param cross the name and key of the new CA, signed by the old one
 */
public record CaRotation(String id, Step step, X509Certificate certificate, X509Certificate cross) {
    private static final String STEP = "step";
    private static final String CROSS = CaFiles.CROSS;
    private static final String FAILED = " failed: ";

    /** The steps of a rotation, in their order. */
    public enum Step {
        /** Nodes accept the new CA too. */
        TRUST,
        /** The new CA signs, and nodes replace their certificates. */
        SIGN,
        /** Nodes accept only the new CA. */
        RETIRE;

        /** The fields of the ConfigMap that begin this step. */
        public ObjectNode data() {
            return Json.object().put(STEP, text());
        }

        String text() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /**
     * Reads the ConfigMap; empty until a control node has made the new CA.
     *
     * @throws IllegalArgumentException if it is malformed
     */
    public static Optional<CaRotation> of(JsonNode configMap) {
        JsonNode data = configMap.path("data");
        if (!data.has(CaFiles.CERTIFICATE)) {
            return Optional.empty();
        }
        String text = Json.text(data, STEP);
        Step step = Stream.of(Step.values())
                .filter(each -> each.text().equals(text))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(
                        CaRotationKeys.CONFIG_MAP + " has the unknown step \"" + text + '"'));
        return Optional.of(new CaRotation(
                ObjectMetaView.of(configMap).uid(),
                step,
                Pem.parseCertificate(Json.text(data, CaFiles.CERTIFICATE)),
                Pem.parseCertificate(Json.text(data, CROSS))));
    }

    /** The fields of the ConfigMap. */
    public ObjectNode data() {
        return step.data()
                .put(CaFiles.CERTIFICATE, Pem.certificate(certificate))
                .put(CROSS, Pem.certificate(cross));
    }

    public CaRotation at(Step other) {
        return new CaRotation(id, other, certificate, cross);
    }

    /**
     * The CAs that a node trusts after this step. No step brings back a CA, so a restored ConfigMap cannot.
     *
     * @throws IllegalArgumentException unless a CA that the node trusts has signed the new one: the right to write a ConfigMap must
     *     not be enough to bring in a CA
     */
    public List<X509Certificate> trusted(List<X509Certificate> before) {
        if (!before.contains(certificate) && !isVouchedFor(Authorities.of(before))) {
            throw new IllegalArgumentException(
                    "the CA in " + CaRotationKeys.CONFIG_MAP + " is not signed by this cluster's CA");
        }
        return switch (step) {
            case TRUST ->
                Stream.concat(before.stream(), Stream.of(certificate))
                        .distinct()
                        .toList();
            case SIGN ->
                Stream.concat(Stream.of(certificate), before.stream())
                        .distinct()
                        .toList();
            case RETIRE -> List.of(certificate);
        };
    }

    private boolean isVouchedFor(Authorities trusted) {
        return cross.getBasicConstraints() >= 0
                && trusted.issuerOf(cross).isPresent()
                && cross.getPublicKey().equals(certificate.getPublicKey())
                && Authorities.hasSigned(cross, certificate);
    }

    /** The report of a node that has done this step. */
    public String done() {
        return id + ' ' + step.text();
    }

    /** The report of a node that cannot do its step in the rotation with this id. */
    public static String failed(String id, String cause) {
        return id + FAILED + cause;
    }

    /** The cause in a report that {@link #failed} has made. */
    public static Optional<String> failure(String id, String report) {
        String prefix = id + FAILED;
        return report.startsWith(prefix) ? Optional.of(report.substring(prefix.length())) : Optional.empty();
    }
}
