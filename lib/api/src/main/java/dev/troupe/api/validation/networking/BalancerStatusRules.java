package dev.troupe.api.validation.networking;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.validation.common.Addresses;
import dev.troupe.api.validation.common.Errors;
import dev.troupe.api.validation.common.Fields;
import dev.troupe.api.validation.common.Names;
import dev.troupe.api.validation.common.Path;
import java.util.List;

/** Validates the external addresses in the status of a Service or an Ingress. */
final class BalancerStatusRules {
    private static final List<String> MODES = List.of("Proxy", "VIP");

    private BalancerStatusRules() {}

    /**
     * @param allowed whether the object may have such addresses
     */
    static void check(JsonNode object, boolean allowed, Errors errors) {
        Path path = Path.STATUS.child("loadBalancer").child("ingress");
        JsonNode all = Fields.list(Fields.object(Fields.object(object, "status"), "loadBalancer"), "ingress");
        if (!allowed && !all.isEmpty()) {
            errors.forbidden(path, "may only be used when `spec.type` is 'LoadBalancer'");
            return;
        }
        int i = 0;
        for (JsonNode ingress : all) {
            Path at = path.index(i++);
            String address = Fields.text(ingress, "ip");
            if (!address.isEmpty()) {
                Addresses.ip(address, at.child("ip"), errors);
            }
            String mode = Fields.text(ingress, "ipMode");
            if (!mode.isEmpty() && address.isEmpty()) {
                errors.forbidden(at.child("ipMode"), "may not be specified when `ip` is not set");
            } else if (!mode.isEmpty() && !MODES.contains(mode)) {
                errors.notSupported(at.child("ipMode"), mode, MODES);
            }
            String host = Fields.text(ingress, "hostname");
            if (!host.isEmpty()) {
                errors.invalid(at.child("hostname"), host, Names.dnsSubdomain(host));
                if (Addresses.isIp(host)) {
                    errors.invalid(at.child("hostname"), host, "must be a DNS name, not an IP address");
                }
            }
        }
    }
}
