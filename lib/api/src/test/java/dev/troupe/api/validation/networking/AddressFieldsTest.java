package dev.troupe.api.validation.networking;

import static dev.troupe.api.validation.Manifests.create;
import static dev.troupe.api.validation.Manifests.object;
import static dev.troupe.api.validation.Manifests.pod;
import static dev.troupe.api.validation.Manifests.status;
import static dev.troupe.api.validation.Manifests.update;
import static dev.troupe.api.validation.Manifests.with;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.validation.Manifests;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Fields from which nodes create firewall rules can contain only addresses. */
class AddressFieldsTest {
    private static final String SCRIPT = "10.1.0.2 }\\nflush ruleset";

    private static ObjectNode service(String type, String spec, String ingress) {
        return object("{kind: Service, metadata: {name: a, namespace: b, resourceVersion: \"1\"}, spec: {type: " + type
                + ", ports: [{port: 80}]" + spec + "}, status: {loadBalancer: {ingress: [" + ingress + "]}}}");
    }

    private static ObjectNode node(String spec, String addresses) {
        return object("{kind: Node, metadata: {name: n, resourceVersion: \"1\"}, spec: {" + spec
                + "}, status: {addresses: [" + addresses + "]}}");
    }

    @Test
    void aPodHasAddresses() {
        assertThat(status(pod(), with(pod(), "/status", "{podIP: \"" + SCRIPT + "\"}")))
                .singleElement()
                .asString()
                .startsWith("status.podIPs[0]: Invalid value: \"10.1.0.2 }\\nflush ruleset\": must be a valid IP");
        assertThat(status(pod(), with(pod(), "/status", "{podIP: \"" + SCRIPT + "\", podIPs: [{ip: 10.1.0.2}]}")))
                .singleElement()
                .asString()
                .startsWith("status.podIPs[0]: Invalid value: \"10.1.0.2 }");
        assertThat(status(pod(), with(pod(), "/status", "{hostIP: \"" + SCRIPT + "\"}")))
                .singleElement()
                .asString()
                .startsWith("status.hostIP: Invalid value: \"10.1.0.2 }");
        assertThat(status(pod(), with(pod(), "/status", "{podIP: 10.1.0.02}")))
                .containsExactly("status.podIPs[0]: Invalid value: \"10.1.0.02\": must not have leading 0s");
        assertThat(status(pod(), with(pod(), "/status", "{podIP: \"::ffff:10.1.0.2\"}")))
                .containsExactly("status.podIPs[0]: Invalid value: \"::ffff:10.1.0.2\": must not be an IPv4-mapped IPv6"
                        + " address");
    }

    @Test
    void theFirstOfAListIsInTheSingleFieldToo() {
        assertThat(Manifests.defaulted(with(pod(), "/status", "{podIPs: [{ip: 10.1.0.2}]}"))
                        .at("/status/podIP")
                        .asText())
                .isEqualTo("10.1.0.2");
        assertThat(Manifests.defaulted(with(pod(), "/status", "{podIP: 10.1.0.3, podIPs: [{ip: 10.1.0.2}]}"))
                        .at("/status/podIPs")
                        .toString())
                .isEqualTo("[{\"ip\":\"10.1.0.3\"}]");
        assertThat(Manifests.defaulted(node("podCIDR: 10.1.0.0/24", ""))
                        .at("/spec/podCIDRs")
                        .toString())
                .isEqualTo("[\"10.1.0.0/24\"]");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "InternalIP | 10.0.0.1 | ''",
                "ExternalIP | fd00::1 | ''",
                "Hostname | Node-1.example.com | ''",
                "InternalIP | 10.0.0.1, 10.0.0.2 | must be a valid IP address",
                "InternalIP | node-1 | must be a valid IP address",
                "Hostname | n drop | a lowercase RFC 1123 subdomain"
            })
    void aNodeHasAddressesAndNames(String type, String address, String fault) {
        ObjectNode next = node("", "{type: " + type + ", address: \"" + address + "\"}");
        List<String> errors = status(node("", ""), next);
        if (fault.isEmpty()) {
            assertThat(errors).isEmpty();
        } else {
            assertThat(errors)
                    .singleElement()
                    .asString()
                    .startsWith("status.addresses[0].address: Invalid value")
                    .contains(fault);
        }
    }

    @Test
    void aNodeHasNetworks() {
        ObjectNode old = node("", "");
        assertThat(update(old.deepCopy(), node("podCIDR: 10.1.0.0/24", ""))).isEmpty();
        assertThat(update(old.deepCopy(), node("podCIDR: 10.1.0.7/24", "")))
                .containsExactly("spec.podCIDRs[0]: Invalid value: \"10.1.0.7/24\": must not have bits set beyond the"
                        + " prefix length");
        assertThat(update(old.deepCopy(), node("podCIDR: 10.1.0.0/24 drop", "")))
                .singleElement()
                .asString()
                .contains("must be a valid CIDR value");
    }

    @Test
    void aBalancerHasAddresses() {
        ObjectNode old = service("LoadBalancer", "", "");
        assertThat(status(old, service("LoadBalancer", "", "{ip: 192.0.2.1, ipMode: VIP}, {hostname: a.b}")))
                .isEmpty();
        assertThat(status(old, service("LoadBalancer", "", "{ip: \"192.0.2.1 }\"}")))
                .singleElement()
                .asString()
                .startsWith("status.loadBalancer.ingress[0].ip: Invalid value");
        assertThat(status(old, service("LoadBalancer", "", "{hostname: 192.0.2.1}")))
                .containsExactly("status.loadBalancer.ingress[0].hostname: Invalid value: \"192.0.2.1\": must be a DNS"
                        + " name, not an IP address");
        assertThat(status(old, service("LoadBalancer", "", "{ip: 192.0.2.1, ipMode: Odd}")))
                .singleElement()
                .asString()
                .startsWith("status.loadBalancer.ingress[0].ipMode: Unsupported value: \"Odd\"");
        assertThat(status(service("ClusterIP", "", ""), service("ClusterIP", "", "{ip: 192.0.2.1}")))
                .containsExactly("status.loadBalancer.ingress: Forbidden: may only be used when `spec.type` is"
                        + " 'LoadBalancer'");
    }

    @ParameterizedTest
    @ValueSource(strings = {"externalIPs: [\"%s\"]", "clusterIPs: [10.96.0.1, \"%s\"]", "loadBalancerIP: \"%s\""})
    void aServiceHasAddresses(String field) {
        ObjectNode service = service("LoadBalancer", ", " + field.formatted(SCRIPT), "");
        if (field.startsWith("clusterIPs")) {
            service = with(service, "/spec/clusterIP", "10.96.0.1");
        }
        ((ObjectNode) service.get("metadata")).remove("resourceVersion");
        assertThat(create(service)).singleElement().asString().contains("must be a valid IP address");
    }

    private static ObjectNode policy(String block) {
        return object("{kind: NetworkPolicy, metadata: {name: a, namespace: b, resourceVersion: \"1\", labels: {x: y}},"
                + " spec: {podSelector: {}, ingress: [{from: [{ipBlock: {" + block + "}}]}]}}");
    }

    @Test
    void anObjectKeepsWhatItHadBeforeTheseRules() {
        ObjectNode old = policy("cidr: 10.0.0.1/8, except: [10.1.0.1/16]");
        assertThat(update(old, old.deepCopy())).isEmpty();
        assertThat(update(old, policy("cidr: 10.0.0.2/8")))
                .containsExactly("spec.ingress[0].from[0].ipBlock.cidr: Invalid value: \"10.0.0.2/8\": must not have"
                        + " bits set beyond the prefix length");
        assertThat(update(old, policy("cidr: 10.0.0.0/8, except: [10.0.0.0/8]")))
                .singleElement()
                .asString()
                .endsWith("must be a strict subset of `cidr`");
    }
}
