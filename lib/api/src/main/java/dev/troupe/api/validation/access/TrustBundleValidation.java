package dev.troupe.api.validation.access;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.validation.common.Errors;
import dev.troupe.api.validation.common.Fields;
import dev.troupe.api.validation.common.KindValidation;
import dev.troupe.api.validation.common.NameRule;
import dev.troupe.api.validation.common.Names;
import dev.troupe.api.validation.common.Path;
import dev.troupe.api.validation.common.Sizes;
import dev.troupe.api.view.ObjectMetaView;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** ClusterTrustBundles: certificates of CAs, under a name that begins with that of their signer. */
public final class TrustBundleValidation implements KindValidation {
    private static final int MAX_BYTES = 1024 * 1024;
    private static final Path SIGNER = Path.SPEC.child("signerName");
    private static final Path BUNDLE = Path.SPEC.child("trustBundle");
    private static final String OMITTED = "<value omitted>";

    /** The other rules for names depend on the signer. */
    @Override
    public NameRule names() {
        return NameRule.PATH_SEGMENT;
    }

    @Override
    public void content(ObjectNode bundle, Errors errors) {
        String signer = spec(bundle, "signerName");
        String name = ObjectMetaView.of(bundle).name();
        if (!name.isEmpty()) {
            errors.invalid(Path.METADATA.child("name"), name, nameErrors(name, signer));
        }
        if (!signer.isEmpty()) {
            SignerNames.check(signer, SIGNER, errors);
        }
    }

    /** @param signer empty for a bundle without one */
    public static List<String> nameErrors(String name, String signer) {
        if (signer.isEmpty()) {
            return name.contains(":")
                    ? List.of("ClusterTrustBundle without signer name must not have \":\" in its name")
                    : Names.dnsSubdomain(name);
        }
        String prefix = signer.replace('/', ':') + ':';
        return name.startsWith(prefix)
                ? Names.dnsSubdomain(name.substring(prefix.length()))
                : List.of("ClusterTrustBundle for signerName " + signer + " must be named with prefix " + prefix);
    }

    @Override
    public void create(ObjectNode bundle, Errors errors) {
        certificates(spec(bundle, "trustBundle"), errors);
    }

    @Override
    public void update(ObjectNode old, ObjectNode next, Errors errors) {
        if (!spec(next, "trustBundle").equals(spec(old, "trustBundle"))) {
            certificates(spec(next, "trustBundle"), errors);
        }
        if (!spec(next, "signerName").equals(spec(old, "signerName"))) {
            errors.invalid(SIGNER, spec(next, "signerName"), Errors.IMMUTABLE);
        }
    }

    private static void certificates(String text, Errors errors) {
        if (Sizes.utf8(text) > MAX_BYTES) {
            errors.tooLong(BUNDLE, MAX_BYTES);
            return;
        }
        List<PemBlock> blocks = PemBlock.parse(text);
        if (blocks.isEmpty()) {
            errors.invalid(BUNDLE, OMITTED, "at least one trust anchor must be provided");
        }
        Map<X509Certificate, List<String>> indices = new LinkedHashMap<>();
        for (int i = 0; i < blocks.size(); i++) {
            PemBlock block = blocks.get(i);
            X509Certificate certificate = block.certificate();
            if (!block.isCertificate()) {
                errors.invalid(BUNDLE, OMITTED, "entry " + i + " has bad block type: " + block.type());
            } else if (block.hasHeaders()) {
                errors.invalid(BUNDLE, OMITTED, "entry " + i + " has PEM block headers");
            } else if (certificate == null) {
                errors.invalid(BUNDLE, OMITTED, "entry " + i + " does not parse as X.509");
            } else if (certificate.getBasicConstraints() < 0) {
                errors.invalid(BUNDLE, OMITTED, "entry " + i + " does not have the CA bit set");
            } else {
                indices.computeIfAbsent(certificate, _ -> new ArrayList<>()).add(Integer.toString(i));
            }
        }
        for (List<String> same : indices.values()) {
            if (same.size() > 1) {
                errors.invalid(BUNDLE, OMITTED, "duplicate trust anchor (indices [" + String.join(" ", same) + "])");
            }
        }
    }

    private static String spec(ObjectNode bundle, String field) {
        return Fields.text(Fields.object(bundle, "spec"), field);
    }
}
