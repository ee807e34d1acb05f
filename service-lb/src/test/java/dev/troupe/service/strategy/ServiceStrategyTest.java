package dev.troupe.service.strategy;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.engine.AllocationRequest;
import dev.troupe.protocol.network.ClusterNetwork;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.service.allocator.ServiceRanges;
import dev.troupe.testkit.InMemoryCluster;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ServiceStrategyTest {
    private final InMemoryCluster cluster = new InMemoryCluster(InstantSource.system());
    private final ServiceStrategy strategy = new ServiceStrategy(
            () -> {
                throw new AssertionError("nothing is claimed here");
            },
            new ServiceRanges(ClusterNetwork.of("10.17.0.0/16", "10.96.0.0/12"), List::of, () -> cluster));

    private static ObjectNode service(String spec) {
        return (ObjectNode) Json.read("{\"spec\": " + spec + "}");
    }

    private static ObjectNode withoutAddress(ObjectNode service) {
        return ((ObjectNode) service.get("spec"))
                .deepCopy()
                .remove(List.of("clusterIP", "ipFamilies", "ipFamilyPolicy"));
    }

    @Test
    void warnsOfAnnotationsForOtherLoadBalancersIfThereArePools() {
        ObjectNode service = service("{\"type\":\"LoadBalancer\"}");
        service.withObject("/metadata/annotations")
                .put("metallb.io/address-pool", "main")
                .put("metallb.io/ip-allocated-from-pool", "main")
                .put("kube-vip.io/loadbalancerIPs", "192.0.2.9");
        assertThat(strategy.warnings(null, service)).isEmpty();

        cluster.put((ObjectNode) Json.read("""
            {"apiVersion": "troupe.dev/v1", "kind": "IPAddressPool", "metadata": {"name": "main"}}"""));
        assertThat(strategy.warnings(null, service))
                .containsExactly("annotation kube-vip.io/loadbalancerIPs is ignored by Troupe's load balancer");

        service.withObject("/spec").put("loadBalancerClass", "kube-vip.io/kube-vip-class");
        assertThat(strategy.warnings(null, service)).isEmpty();
    }

    @Test
    void claimsWhatIsMissing() {
        ObjectNode service =
                service("{\"type\":\"NodePort\",\"ports\":[{\"port\":80},{\"port\":81,\"nodePort\":30081}]}");
        strategy.prepareCreate(service, Instant.EPOCH);
        assertThat(strategy.allocationRequests(null, service))
                .containsExactly(
                        new AllocationRequest("cluster-ips/IPv4", "/spec/clusterIP", ""),
                        new AllocationRequest("node-ports", "/spec/ports/0/nodePort", ""),
                        new AllocationRequest("node-ports", "/spec/ports/1/nodePort", "30081"));
        strategy.applyAllocations(service, Map.of("/spec/clusterIP", "10.96.1.2", "/spec/ports/0/nodePort", "30099"));
        assertThat(service.at("/spec/clusterIPs")).hasToString("[\"10.96.1.2\"]");
        assertThat(service.at("/spec/ports/0/nodePort").asInt()).isEqualTo(30_099);
    }

    @Test
    void headlessAndExternalNamesClaimNothing() {
        assertThat(strategy.allocationRequests(null, service("{\"type\":\"ClusterIP\",\"clusterIP\":\"None\"}")))
                .isEmpty();
        assertThat(strategy.allocationRequests(null, service("{\"type\":\"ExternalName\"}")))
                .isEmpty();
    }

    @Test
    void whatWasGivenStaysThroughReplacement() {
        ObjectNode before = service("{\"type\":\"NodePort\",\"clusterIP\":\"10.96.1.2\",\"clusterIPs\":[\"10.96.1.2\"],"
                + "\"ports\":[{\"name\":\"http\",\"port\":80,\"protocol\":\"TCP\",\"nodePort\":30099}]}");
        ObjectNode next = service(
                "{\"type\":\"NodePort\",\"ports\":[{\"name\":\"new\",\"port\":80},{\"name\":\"http\",\"port\":8080}]}");
        strategy.prepareUpdate(before, next);
        assertThat(next.at("/spec/clusterIP").asText()).isEqualTo("10.96.1.2");
        assertThat(next.at("/spec/ports/1/nodePort").asInt()).isEqualTo(30_099);
        assertThat(strategy.allocationRequests(before, next))
                .containsExactly(new AllocationRequest("node-ports", "/spec/ports/0/nodePort", ""));
    }

    @Test
    void anotherTypeGivesUpWhatItHasNoUseFor() {
        ObjectNode before = service(
                "{\"type\":\"NodePort\",\"clusterIP\":\"10.96.1.2\",\"clusterIPs\":[\"10.96.1.2\"],"
                        + "\"externalTrafficPolicy\":\"Cluster\",\"ports\":[{\"port\":80,\"protocol\":\"TCP\",\"nodePort\":30099}]}");
        ObjectNode plain = before.deepCopy();
        ((ObjectNode) plain.get("spec")).put("type", "ClusterIP");
        strategy.prepareUpdate(before, plain);
        assertThat(plain.at("/spec/ports/0").has("nodePort")).isFalse();
        assertThat(plain.at("/spec").has("externalTrafficPolicy")).isFalse();
        ObjectNode named = before.deepCopy();
        ((ObjectNode) named.get("spec")).put("type", "ExternalName");
        strategy.prepareUpdate(before, named);
        assertThat(named.at("/spec").has("clusterIP")).isFalse();
    }

    @Test
    void aBalancerThatAllocatesNoNodePortsKeepsItsOwn() {
        ObjectNode before = service("{\"type\":\"LoadBalancer\",\"allocateLoadBalancerNodePorts\":true,"
                + "\"externalTrafficPolicy\":\"Local\",\"healthCheckNodePort\":30100,\"loadBalancerClass\":\"a/b\","
                + "\"ports\":[{\"port\":80,\"nodePort\":30080}]}");
        ObjectNode next = before.deepCopy();
        ((ObjectNode) next.get("spec")).put("allocateLoadBalancerNodePorts", false);
        ObjectNode expected = next.deepCopy();
        strategy.prepareUpdate(before, next);
        assertThat(withoutAddress(next)).isEqualTo(expected.path("spec"));
        ObjectNode more = next.deepCopy();
        ((ArrayNode) more.at("/spec/ports"))
                .add(Json.read("{\"name\":\"b\",\"port\":81}"))
                .add(Json.read("{\"name\":\"c\",\"port\":82,\"nodePort\":30082}"));
        strategy.prepareUpdate(next, more);
        assertThat(strategy.allocationRequests(next, more))
                .contains(new AllocationRequest("node-ports", "/spec/ports/2/nodePort", "30082"))
                .noneMatch(claim -> claim.path().startsWith("/spec/ports/1"));
        ObjectNode plain = next.deepCopy();
        ((ObjectNode) plain.get("spec")).put("type", "ClusterIP");
        strategy.prepareUpdate(next, plain);
        assertThat(withoutAddress(plain)).hasToString("{\"type\":\"ClusterIP\",\"ports\":[{\"port\":80}]}");
    }

    @Test
    void portsOfOneNumberShareANodePort() {
        String ports = "{\"type\":\"NodePort\",\"ports\":[{\"name\":\"udp\",\"port\":53,\"protocol\":\"UDP\"},"
                + "{\"name\":\"tcp\",\"port\":53,\"protocol\":\"TCP\"},{\"name\":\"web\",\"port\":80}]}";
        ObjectNode created = service(ports);
        strategy.prepareCreate(created, Instant.EPOCH);
        assertThat(strategy.allocationRequests(null, created))
                .filteredOn(claim -> claim.range().equals("node-ports"))
                .extracting(AllocationRequest::path)
                .containsExactly("/spec/ports/0/nodePort", "/spec/ports/2/nodePort");
        strategy.applyAllocations(
                created, Map.of("/spec/ports/0/nodePort", "30053", "/spec/ports/2/nodePort", "30080"));
        assertThat(created.at("/spec/ports").findValuesAsText("nodePort")).containsExactly("30053", "30053", "30080");

        assertThat(strategy.allocationRequests(null, created))
                .as("nothing is left to claim")
                .filteredOn(claim -> claim.range().equals("node-ports"))
                .extracting(AllocationRequest::path)
                .containsExactly("/spec/ports/0/nodePort", "/spec/ports/2/nodePort");

        ObjectNode replaced = service(ports);
        strategy.prepareUpdate(created, replaced);
        assertThat(replaced.at("/spec/ports").findValuesAsText("nodePort")).containsExactly("30053", "30053", "30080");
    }

    @Test
    void givesUpItsFamiliesAlsoWithAnAddressThatIsTakenAway() {
        ObjectNode before =
                service("{\"type\":\"ClusterIP\",\"clusterIP\":\"10.96.1.2\",\"clusterIPs\":[\"10.96.1.2\"],"
                        + "\"ipFamilies\":[\"IPv4\"],\"ipFamilyPolicy\":\"SingleStack\"}");
        ObjectNode named = service("{\"type\":\"ExternalName\",\"clusterIP\":\"\",\"clusterIPs\":[\"10.96.1.2\"],"
                + "\"ipFamilies\":[\"IPv4\"],\"ipFamilyPolicy\":\"SingleStack\"}");
        strategy.prepareUpdate(before, named);
        assertThat(named.at("/spec")).hasToString("{\"type\":\"ExternalName\"}");
    }

    @Test
    void releasesWhatAChangeOrADeletionGivesUp() {

        StoredObject balancer = stored("{\"type\":\"LoadBalancer\",\"clusterIP\":\"10.96.1.2\","
                + "\"healthCheckNodePort\":30100,\"ports\":[{\"nodePort\":30053},{\"nodePort\":30053}]}");
        StoredObject plain = stored("{\"type\":\"ClusterIP\",\"clusterIP\":\"10.96.1.2\"}");
        assertThat(strategy.released(balancer, balancer)).isEmpty();
        assertThat(strategy.released(balancer, plain))
                .extracting(AllocationRequest::wanted)
                .containsExactly("30053", "30100");
        assertThat(strategy.released(plain, null))
                .extracting(AllocationRequest::wanted)
                .containsExactly("10.96.1.2");
    }

    private static StoredObject stored(String spec) {
        ObjectNode service = service(spec);
        service.putObject("metadata").put("name", "web");
        return StoredObject.of(new ResourceKey("services", "default", "web"), service);
    }

    @Test
    void theServiceOfIngressesNeverHidesItsClients() {
        ObjectNode inside = service("{\"type\":\"ClusterIP\"}");
        inside.putObject("metadata").put("namespace", "kube-system").put("name", "troupe-ingress");
        ObjectNode outside = inside.deepCopy();
        outside.withObject("/spec").put("type", "LoadBalancer");
        strategy.prepareUpdate(inside, outside);
        assertThat(outside.at("/spec/externalTrafficPolicy").asText()).isEqualTo("Local");

        ObjectNode back = outside.deepCopy();
        back.withObject("/spec").put("type", "ClusterIP");
        strategy.prepareUpdate(outside, back);
        assertThat(back.path("spec").has("externalTrafficPolicy")).isFalse();
    }
}
