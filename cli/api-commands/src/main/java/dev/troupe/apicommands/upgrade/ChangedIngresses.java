package dev.troupe.apicommands.upgrade;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.ApiPaths;
import dev.troupe.api.Failures;
import dev.troupe.api.Resources;
import dev.troupe.api.view.ObjectMetaView;
import dev.troupe.pki.client.Credentials;
import dev.troupe.pki.client.RestClient;
import dev.troupe.protocol.network.IngressCertificates;
import dev.troupe.protocol.network.IngressClasses;
import dev.troupe.routes.ingress.IngressAnnotations;
import dev.troupe.routes.ingress.IngressProblems;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Lists the Ingresses that behave differently after the upgrade of a stopped cluster that is older than the last
 * release: those that this version closes (their paths answer 403), or whose annotations it obeys.
 */
public final class ChangedIngresses {

    private ChangedIngresses() {}

    /** Paragraphs for the operator; empty if there are none. */
    public static List<String> lines(Credentials credentials) {
        try (RestClient api =
                credentials.client().timeout(UpgradeReader.TIMEOUT).build()) {
            return lines(
                    UpgradeReader.list(api, ApiPaths.collection(Resources.INGRESS_CLASSES)),
                    UpgradeReader.list(api, ApiPaths.collection(Resources.INGRESSES)));
        } catch (IOException e) {
            return List.of("", "Cannot tell whether this version changes Ingresses: " + Failures.text(e));
        }
    }

    static List<String> lines(JsonNode classes, JsonNode ingresses) {
        Map<String, JsonNode> ours = classes.path("items")
                .valueStream()
                .filter(IngressClasses::isOurs)
                .collect(Collectors.toMap(each -> ObjectMetaView.of(each).name(), each -> each));
        List<String> closed = new ArrayList<>();
        List<String> obeyed = new ArrayList<>();
        List<String> certified = new ArrayList<>();
        List<String> asking = new ArrayList<>();
        for (JsonNode stored : ingresses.path("items")) {
            if (ours.get(IngressClasses.className(stored)) instanceof JsonNode its) {
                JsonNode ingress = IngressClasses.withDefaults(stored, its);
                IngressAnnotations annotations = IngressAnnotations.of(ingress);
                ObjectMetaView metadata = ObjectMetaView.of(ingress);
                String start = "  " + metadata.namespace() + '/' + metadata.name() + ": ";
                if (IngressCertificates.asksCertManager(metadata)) {
                    certified.add("  " + metadata.namespace() + '/' + metadata.name());
                }
                annotations.nginx().authConsent().ifPresent(consent -> asking.add(start + consent.service()));
                if (!annotations.guards().isEmpty()) {
                    closed.add(start + IngressProblems.closure(ingress));
                } else if (!annotations.obeyed().isEmpty()) {
                    obeyed.add(start + String.join(", ", annotations.obeyed()).replace(IngressClasses.NGINX, ""));
                }
            }
        }
        List<String> lines = paragraph(
                "Ingresses that are closed unless the Service of their auth-url, in another namespace, allows them:",
                asking,
                "  List their namespaces in that Service's annotation " + IngressClasses.AUTH_NAMESPACES + '.');
        lines.addAll(paragraph(
                "Ingresses that are closed on each node that runs this version:",
                closed,
                "  A node with an older version may serve them to everybody. To keep one reachable, protect it in"
                        + " another way and remove these annotations."));
        lines.addAll(paragraph(
                "Ingresses whose annotations of ingress-nginx take effect on each node that runs this version:",
                obeyed,
                "  A node with an older version may ignore them. Only if yours does, remove these annotations to keep"
                        + " an Ingress as it is."));
        lines.addAll(paragraph(
                "Ingresses that get a certificate from Troupe if they have none and cert-manager is not installed:",
                certified,
                "  To prevent that, annotate them with troupe.dev/issuer=none."));
        return lines;
    }

    private static List<String> paragraph(String title, List<String> entries, String advice) {
        List<String> lines = new ArrayList<>(entries);
        if (!entries.isEmpty()) {
            lines.addAll(0, List.of("", title));
            lines.add(advice);
        }
        return lines;
    }
}
