package dev.troupe.routes.ingress;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.protocol.feed.ChangeFeed;
import dev.troupe.protocol.network.IngressClasses;
import dev.troupe.protocol.network.ServiceEndpoints;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.routes.Access;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** What Troupe cannot serve of an Ingress, for warnings and events. */
public final class IngressProblems {
    public static final String CLOSED = "Closed";
    public static final String INVALID_PATH = "InvalidPath";

    private static final int MAX_PROBLEMS = 20;
    private static final Pattern PATTERN = Pattern.compile("[*?|^$\\\\(\\[{]|\\.\\+");

    private IngressProblems() {}

    /** @param reason the reason of the event that reports the problem */
    public record Problem(String reason, String message) {}

    /** The worst comes first. An Ingress of another controller has none. */
    public static List<Problem> of(JsonNode ingress, String namespace, ChangeFeed feed) {
        if (!IngressClasses.isOurs(ingress, feed)) {
            return missingClass(IngressClasses.className(ingress), feed).stream()
                    .map(why -> new Problem("ClassNotFound", why + ", so Troupe does not serve this Ingress"))
                    .toList();
        }
        List<Problem> all = new ArrayList<>();
        JsonNode complete = IngressClasses.withDefaults(ingress, feed);
        IngressAnnotations annotations = IngressAnnotations.of(complete);
        annotations
                .nginx()
                .authConsent()
                .filter(consent -> !isGiven(consent, feed))
                .ifPresent(consent -> all.add(new Problem(CLOSED, "this Ingress is closed: " + consent.refusal())));
        all.addAll(ofAnnotations(complete, annotations));
        backends(ingress)
                .forEach(backend -> missingBackend(backend, namespace, feed)
                        .ifPresent(why -> all.add(new Problem("BackendNotFound", why))));
        return all.stream().distinct().limit(MAX_PROBLEMS).toList();
    }

    private static boolean isGiven(Access.Consent consent, ChangeFeed feed) {
        return feed.find(ResourceKey.parse(Resources.SERVICES + '/' + consent.service()))
                .filter(service -> consent.isGivenBy(IngressClasses.authNamespaces(service.metadata())))
                .isPresent();
    }

    /** Those that depend on no other object. The Ingress has the defaults of its class. */
    private static List<Problem> ofAnnotations(JsonNode ingress, IngressAnnotations annotations) {
        List<Problem> all = new ArrayList<>();
        if (!annotations.guards().isEmpty()) {
            all.add(new Problem(CLOSED, "this Ingress is closed: " + closure(ingress)));
        }
        annotations
                .nginx()
                .invalidPaths()
                .forEach((path, why) ->
                        all.add(new Problem(INVALID_PATH, "the path \"" + path + "\" answers 403: " + why)));
        if (!annotations.ignored().isEmpty()) {
            all.add(new Problem(
                    "AnnotationsIgnored",
                    "Troupe ignores these annotations: " + String.join(", ", annotations.ignored())));
        }
        literalPatterns(ingress, annotations.nginx())
                .forEach(path -> all.add(new Problem(
                        "PathTakenLiterally",
                        "the path \"" + path + "\" is compared literally, because the Ingress lacks the annotation "
                                + IngressClasses.NGINX + "use-regex")));
        return all;
    }

    /** The paths that look like patterns, and are none. */
    static Stream<String> literalPatterns(JsonNode ingress, NginxIngress nginx) {
        return paths(ingress)
                .filter(IngressProblems::isPattern)
                .map(path -> Json.text(path, "path"))
                .filter(path ->
                        nginx.pattern(path) == null && !nginx.invalidPaths().containsKey(path))
                .distinct();
    }

    /** What the guards of an Ingress close, and their names. */
    public static String closure(JsonNode ingress) {
        IngressAnnotations annotations = IngressAnnotations.of(ingress);
        return (annotations.guardsHosts(ingress) ? "all paths of its hosts in its namespace" : "its paths")
                + " answer 403, because Troupe does not obey " + String.join(", ", annotations.guards());
    }

    /** The path of an entry of {@code http.paths}; {@code /} if it has none. */
    public static String text(JsonNode path) {
        String text = Json.text(path, "path");
        return text.isEmpty() ? "/" : text;
    }

    /** Whether an entry of {@code http.paths} looks like a regular expression or has a wildcard. */
    public static boolean isPattern(JsonNode path) {
        return PATTERN.matcher(Json.text(path, "path")).find();
    }

    static Stream<JsonNode> paths(JsonNode ingress) {
        return ingress.at("/spec/rules")
                .valueStream()
                .flatMap(rule -> rule.at("/http/paths").valueStream());
    }

    static List<JsonNode> backends(JsonNode ingress) {
        return Stream.concat(
                        Stream.of(ingress.at("/spec/defaultBackend")),
                        paths(ingress).map(path -> path.path("backend")))
                .filter(JsonNode::isObject)
                .toList();
    }

    private static Optional<String> missingClass(String name, ChangeFeed feed) {
        if (name.isEmpty()) {
            // Without Troupe's proxy, it is up to another controller whether it needs a class.
            return feed.find(ResourceKey.clusterScoped(Resources.INGRESS_CLASSES, IngressClasses.DEFAULT_CLASS))
                    .map(ours -> "spec.ingressClassName is not set");
        }
        return feed.find(ResourceKey.clusterScoped(Resources.INGRESS_CLASSES, name))
                        .isPresent()
                ? Optional.empty()
                : Optional.of("the IngressClass " + name + " does not exist");
    }

    private static Optional<String> missingBackend(JsonNode backend, String namespace, ChangeFeed feed) {
        String name = Json.text(backend.path("service"), "name");
        if (name.isEmpty()) {
            return Optional.of("spec: the class troupe leads to Services only, not to other resources");
        }
        JsonNode service = feed.find(new ResourceKey(Resources.SERVICES, namespace, name))
                .<JsonNode>map(StoredObject::view)
                .orElse(null);
        if (service == null) {
            return Optional.of("the Service " + name + " does not exist");
        }
        String portName = backend.at("/service/port/name").asText();
        int number = backend.at("/service/port/number").asInt();
        boolean found = portName.isEmpty()
                ? ServiceEndpoints.portName(service, number).isPresent()
                        || service.at("/spec/type").asText().equals("ExternalName")
                : ServiceEndpoints.hasPort(service, portName);
        return found
                ? Optional.empty()
                : Optional.of("the Service " + name + " has no TCP port " + (portName.isEmpty() ? number : portName));
    }
}
