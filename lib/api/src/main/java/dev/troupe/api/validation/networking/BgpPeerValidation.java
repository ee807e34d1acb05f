package dev.troupe.api.validation.networking;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.IpAddress;
import dev.troupe.api.validation.common.Errors;
import dev.troupe.api.validation.common.Fields;
import dev.troupe.api.validation.common.KindValidation;
import dev.troupe.api.validation.common.LabelRules;
import dev.troupe.api.validation.common.NameRule;
import dev.troupe.api.validation.common.Names;
import dev.troupe.api.validation.common.Path;
import java.net.InetAddress;

/** Validates BGPPeers. */
public final class BgpPeerValidation implements KindValidation {
    /** RFC 7300 reserves the number after it. */
    private static final long LAST_ASN = 4_294_967_294L;

    private static final int LARGEST_SHORT = 65_535;
    private static final int LARGEST_BYTE = 255;

    /** The name is a part of the type of a Node's condition. */
    @Override
    public NameRule names() {
        return NameRule.DNS_LABEL;
    }

    @Override
    public void content(ObjectNode peer, Errors errors) {
        JsonNode spec = Fields.object(peer, "spec");
        address(Fields.text(spec, "address"), errors);
        number(spec, Path.SPEC, "peerASN", 1, LAST_ASN, errors);
        number(spec, Path.SPEC, "localASN", 1, LAST_ASN, errors);
        number(spec, Path.SPEC, "port", 1, LARGEST_SHORT, errors);
        number(spec, Path.SPEC, "localPort", 1, LARGEST_SHORT, errors);
        number(spec, Path.SPEC, "holdTimeSeconds", 3, LARGEST_SHORT, errors);
        JsonNode bfd = Fields.object(spec, "bfd");
        number(bfd, Path.SPEC.child("bfd"), "intervalMilliseconds", 10, 60_000, errors);
        number(bfd, Path.SPEC.child("bfd"), "multiplier", 2, LARGEST_BYTE, errors);
        LabelRules.selector(Fields.object(spec, "nodeSelector"), Path.SPEC.child("nodeSelector"), errors);
        String secret = Fields.text(spec, "passwordSecretName");
        if (!secret.isEmpty()) {
            errors.invalid(Path.SPEC.child("passwordSecretName"), secret, Names.dnsSubdomain(secret));
        }
    }

    private static void address(String text, Errors errors) {
        Path path = Path.SPEC.child("address");
        InetAddress address = IpAddress.read(text).map(IpAddress::toInetAddress).orElse(null);
        if (text.isEmpty()) {
            errors.required(path);
        } else if (address == null) {
            errors.invalid(path, text, "must be a valid IP address, (e.g. 10.9.8.7 or 2001:db8::ffff)");
        } else if (address.isAnyLocalAddress()
                || address.isLoopbackAddress()
                || address.isLinkLocalAddress()
                || address.isMulticastAddress()) {
            errors.invalid(path, text, "must not be an unspecified, loopback, link-local or multicast address");
        }
    }

    private static void number(JsonNode parent, Path path, String field, long low, long high, Errors errors) {
        if (Fields.has(parent, field)) {
            errors.inRange(path.child(field), Fields.number(parent, field), low, high);
        } else {
            errors.required(path.child(field));
        }
    }
}
