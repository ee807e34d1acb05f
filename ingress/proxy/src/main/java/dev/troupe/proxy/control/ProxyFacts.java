package dev.troupe.proxy.control;

import dev.troupe.protocol.network.PeerMachine;
import java.util.List;
import java.util.Set;

/**
 * What the proxy must know about its node.
 *
 * @param ingressAddresses where Ingresses are served; the first is the node's main address
 * @param gatewayAddresses where Gateways are served
 * @param podPorts the ports that are left to pods with {@code hostNetwork}
 * @param unreachable the machines whose endpoints to avoid
 * @param clusterRanges the ranges of pods, Services and nodes, to which no external name may lead
 * @param certificatePem the certificate for clients that request a name without a certificate of its own
 * @param keyPem its key
 */
public record ProxyFacts(
        List<String> ingressAddresses,
        List<String> gatewayAddresses,
        Set<Integer> podPorts,
        Set<PeerMachine> unreachable,
        List<String> clusterRanges,
        String certificatePem,
        String keyPem) {}
