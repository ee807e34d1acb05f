package dev.troupe.service.adapter;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.Failures;
import dev.troupe.api.IpAddress;
import dev.troupe.api.Json;
import dev.troupe.api.Resources;
import dev.troupe.protocol.feed.ChangeFeed;
import dev.troupe.protocol.feed.FeedFilter;
import dev.troupe.protocol.network.PeerMachine;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.service.plan.ServiceSpecs;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Asks whether a machine runs the pods that EndpointSlices list for it: one of them accepts a TCP connection, or there is none to ask.
 * Endpoints with the machine's own address prove nothing, because the API listens there before pods start. Blocking.
 */
public record EndpointProbe(ChangeFeed feed) implements Predicate<PeerMachine> {
    private static final Logger LOG = LoggerFactory.getLogger(EndpointProbe.class);
    private static final int TIMEOUT_MILLIS = 500;

    /** A random choice, so that pods behind a NetworkPolicy do not hide the others. */
    private static final int MAX_ASKED = 3;

    @Override
    public boolean test(PeerMachine machine) {
        List<InetSocketAddress> endpoints = new ArrayList<>();
        FeedFilter slices = FeedFilter.of(Resources.ENDPOINT_SLICES)
                .matching(slice -> slice.mentions(machine.node()) && !ServiceSpecs.leadsToProxies(slice.view()));
        for (StoredObject slice : feed.list(slices).objects()) {
            for (JsonNode port : slice.view().path("ports")) {
                if (Json.text(port, "protocol").equals("TCP")
                        && port.path("port").asInt() > 0) {
                    podsOn(machine, slice.view())
                            .forEach(pod -> endpoints.add(new InetSocketAddress(
                                    pod.toInetAddress(), port.path("port").asInt())));
                }
            }
        }
        Collections.shuffle(endpoints);
        return endpoints.isEmpty() || endpoints.stream().limit(MAX_ASKED).anyMatch(EndpointProbe::accepts);
    }

    private static List<IpAddress> podsOn(PeerMachine machine, JsonNode slice) {
        return slice.path("endpoints")
                .valueStream()
                .filter(endpoint -> Json.text(endpoint, "nodeName").equals(machine.node())
                        && endpoint.at("/conditions/ready").asBoolean(true))
                .flatMap(endpoint ->
                        IpAddress.read(endpoint.path("addresses").path(0).asText()).stream())
                .filter(address -> !address.equals(machine.address()))
                .toList();
    }

    /** Whether a TCP connection to this address succeeds. */
    public static boolean accepts(InetSocketAddress endpoint) {
        try (Socket socket = new Socket(Proxy.NO_PROXY)) {
            socket.connect(endpoint, TIMEOUT_MILLIS);
            return true;
        } catch (IOException e) {
            LOG.debug("{} accepts no connection: {}", endpoint, Failures.text(e));
            return false;
        }
    }
}
