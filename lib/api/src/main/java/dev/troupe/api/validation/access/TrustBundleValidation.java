package dev.troupe.api.validation.access;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.validation.common.Errors;
import dev.troupe.api.validation.common.Fields;
import dev.troupe.api.validation.common.KindValidation;
import dev.troupe.api.validation.common.NameRule;
import dev.troupe.api.validation.common.Names;
import dev.troupe.api.validation.common.Path;
import dev.troupe.api.view.ObjectMetaView;
import java.util.List;

/** ClusterTrustBundles: their name begins with that of their signer. The kind's strategy checks the certificates. */
public final class TrustBundleValidation implements KindValidation {
    private static final Path SIGNER = Path.SPEC.child("signerName");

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
    public void update(ObjectNode old, ObjectNode next, Errors errors) {
        if (!spec(next, "signerName").equals(spec(old, "signerName"))) {
            errors.invalid(SIGNER, spec(next, "signerName"), Errors.IMMUTABLE);
        }
    }

    private static String spec(ObjectNode bundle, String field) {
        return Fields.text(Fields.object(bundle, "spec"), field);
    }
}
