package dev.troupe.client.upgrade;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.Failures;
import dev.troupe.api.view.ObjectMetaView;
import dev.troupe.client.access.Credentials;
import dev.troupe.pki.client.RestClient;
import dev.troupe.protocol.network.IngressAnnotations;
import dev.troupe.protocol.network.IngressClasses;
import dev.troupe.protocol.network.IngressProblems;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Names the Ingresses that this version closes. It needs nothing of the cluster that an older version lacks. */
public final class ClosedIngresses {
    private static final String GROUP = "/apis/networking.k8s.io/v1/";

    private ClosedIngresses() {}

    /** A paragraph for the operator; empty if there are none. */
    public static List<String> lines(Credentials credentials) {
        try (RestClient api =
                credentials.client().timeout(UpgradeReader.TIMEOUT).build()) {
            return lines(
                    UpgradeReader.list(api, GROUP + "ingressclasses"), UpgradeReader.list(api, GROUP + "ingresses"));
        } catch (IOException e) {
            return List.of("", "Cannot tell whether this version closes Ingresses: " + Failures.text(e));
        }
    }

    static List<String> lines(JsonNode classes, JsonNode ingresses) {
        List<String> ours = classes.path("items")
                .valueStream()
                .filter(IngressClasses::isOurs)
                .map(each -> ObjectMetaView.of(each).name())
                .toList();
        List<String> lines = new ArrayList<>();
        for (JsonNode ingress : ingresses.path("items")) {
            if (ours.contains(IngressClasses.className(ingress))
                    && !IngressAnnotations.of(ingress).guards().isEmpty()) {
                ObjectMetaView metadata = ObjectMetaView.of(ingress);
                lines.add(
                        "  " + metadata.namespace() + '/' + metadata.name() + ": " + IngressProblems.closure(ingress));
            }
        }
        if (!lines.isEmpty()) {
            lines.addAll(0, List.of("", "Ingresses that are closed on each node that runs this version:"));
            lines.add("  A node with an older version may serve them to everybody. To keep one reachable, protect it in"
                    + " another way and remove these annotations.");
        }
        return lines;
    }
}
