package dev.troupe.proxy.gateway.plan;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.re2j.Pattern;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.protocol.network.Gateways;
import dev.troupe.protocol.network.ServiceEndpoints;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.routes.CorsFilter;
import dev.troupe.routes.Found;
import dev.troupe.routes.HeaderNames;
import dev.troupe.routes.RouteFilter;
import dev.troupe.routes.RouteName;
import dev.troupe.routes.RouteRegex;
import dev.troupe.routes.Rule;
import dev.troupe.routes.ServiceBackendRef;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** An HTTPRoute or a GRPCRoute, with its references resolved. */
final class Route {
    private static final Pattern DURATION_PART = Pattern.compile("([0-9]{1,5})(ms|h|m|s)");
    private static final Pattern HEADER_VALUE = Pattern.compile("[\\t -~]*");
    private static final Pattern PATH = Pattern.compile("[!-~]*");
    private final StoredObject object;
    private final Gateways.Grants grants;
    private final GatewayInputs inputs;
    private final List<StoredObject> tlsPolicies;
    private final boolean grpc;
    private final List<Entry> entries = new ArrayList<>();
    private final List<Verdict> unresolved = new ArrayList<>();
    private final List<String> dropped = new ArrayList<>();
    private final Set<ResourceKey> services = new HashSet<>();
    private final RouteRegex regex = new RouteRegex();
    private final int rules;

    /** A match with its rule. */
    record Entry(Match match, Found found) {}

    Route(StoredObject object, Gateways.Grants grants, List<StoredObject> tlsPolicies, GatewayInputs inputs) {
        this.object = object;
        this.grants = grants;
        this.inputs = inputs;
        this.tlsPolicies = tlsPolicies;
        this.grpc = object.key().resource().equals(Gateways.GRPC_ROUTES);
        JsonNode all = object.view().at("/spec/rules");
        this.rules = all.size();
        for (int i = 0; i < rules; i++) {
            read(all.path(i), i);
        }
    }

    StoredObject object() {
        return object;
    }

    /** In the order of the route. */
    List<Entry> entries() {
        return entries;
    }

    Set<ResourceKey> services() {
        return services;
    }

    Verdict resolved() {
        return Verdict.resolved(unresolved);
    }

    /** Which rules cannot be served, and why; empty if all can. */
    String problems() {
        return String.join("; ", dropped);
    }

    boolean isAllInvalid() {
        return rules > 0 && dropped.size() == rules;
    }

    /** A rule with an invalid filter keeps its matches, so that its requests fail and reach no other rule. */
    private void read(JsonNode spec, int index) {
        List<Match> matches = new ArrayList<>();
        Rule rule = new Rule(List.of(), List.of(), null, grpc);
        RouteName name = new RouteName(
                grpc ? "GRPCRoute" : "HTTPRoute",
                object.key().namespace(),
                object.key().name());
        try {
            for (JsonNode match : spec.path("matches").isEmpty() ? List.of(Json.object()) : spec.path("matches")) {
                matches.add(grpc ? Match.grpc(match, regex) : Match.http(match, regex));
            }
            rule = rule(spec);
        } catch (IllegalArgumentException invalid) {
            dropped.add("Dropped Rule " + index + ": " + invalid.getMessage());
        }
        for (Match match : matches) {
            entries.add(new Entry(match, new Found(rule, match.prefix(), name)));
        }
    }

    private Rule rule(JsonNode spec) {
        List<Rule.Target> targets = new ArrayList<>();
        for (JsonNode reference : spec.path("backendRefs")) {
            ServiceBackendRef service = service(reference);
            targets.add(new Rule.Target(
                    hasExtension(reference) ? null : service,
                    Math.max(0, reference.path("weight").asInt(1)),
                    filters(reference)));
        }
        // Each request is sent once, so the shorter of the two timeouts is the one that counts.
        JsonNode timeouts = spec.path("timeouts");
        Duration timeout = timeouts.isEmpty()
                ? null
                : Stream.of("request", "backendRequest")
                        .map(field -> duration(Json.text(timeouts, field)))
                        .filter(Duration::isPositive)
                        .min(Comparator.naturalOrder())
                        .orElse(Duration.ZERO);
        return hasExtension(spec)
                ? new Rule(List.of(), List.of(), null, grpc)
                : new Rule(filters(spec), targets, timeout, grpc);
    }

    /** Requests must not pass a filter that is not applied: it may be the one that checks them. */
    private boolean hasExtension(JsonNode owner) {
        boolean has = owner.path("filters")
                .valueStream()
                .anyMatch(filter -> Json.text(filter, "type").equals("ExtensionRef"));
        if (has) {
            unresolved("InvalidKind", "Filters of the type ExtensionRef are not supported");
        }
        return has;
    }

    private static Duration duration(String text) {
        Duration sum = Duration.ZERO;
        for (var part = DURATION_PART.matcher(text); part.find(); ) {
            long count = Long.parseLong(part.group(1));
            sum = switch (part.group(2)) {
                case "h" -> sum.plusHours(count);
                case "m" -> sum.plusMinutes(count);
                case "s" -> sum.plusSeconds(count);
                default -> sum.plusMillis(count);
            };
        }
        return sum;
    }

    private List<RouteFilter> filters(JsonNode owner) {
        List<RouteFilter> filters = new ArrayList<>();
        for (JsonNode filter : owner.path("filters")) {
            String type = Json.text(filter, "type");
            switch (type) {
                case "RequestHeaderModifier" -> filters.add(headers(false, filter.path("requestHeaderModifier")));
                case "ResponseHeaderModifier" -> filters.add(headers(true, filter.path("responseHeaderModifier")));
                case "URLRewrite" ->
                    filters.add(new RouteFilter.Rewrite(
                            Json.text(filter.path("urlRewrite"), "hostname"), path(filter.at("/urlRewrite/path"))));
                case "RequestRedirect" -> {
                    JsonNode to = filter.path("requestRedirect");
                    filters.add(new RouteFilter.Redirect(
                            Json.text(to, "scheme"),
                            Json.text(to, "hostname"),
                            to.path("port").asInt(),
                            path(to.path("path")),
                            to.path("statusCode").asInt(302)));
                }
                case "RequestMirror" -> {
                    if (service(filter.at("/requestMirror/backendRef")) instanceof ServiceBackendRef target) {
                        filters.add(new RouteFilter.Mirror(target, share(filter.path("requestMirror"))));
                    }
                }
                case "CORS" -> filters.add(CorsFilter.of(filter.path("cors")));
                case "ExtensionRef" -> {}
                default -> throw new IllegalArgumentException("filters of the type " + type + " are not supported");
            }
        }
        return filters;
    }

    private static double share(JsonNode mirror) {
        return mirror.has("fraction")
                ? mirror.at("/fraction/numerator").asDouble()
                        / mirror.at("/fraction/denominator").asDouble(100)
                : mirror.path("percent").asDouble(100) / 100;
    }

    private static RouteFilter.PathChange path(JsonNode change) {
        String whole = change.path("replaceFullPath").textValue();
        String prefix = change.path("replacePrefixMatch").textValue();
        if ((whole != null && !PATH.matches(whole)) || (prefix != null && !PATH.matches(prefix))) {
            throw new IllegalArgumentException("the new path has characters that must be percent-encoded");
        }
        return new RouteFilter.PathChange(whole, prefix);
    }

    private static RouteFilter headers(boolean ofResponse, JsonNode change) {
        List<String> remove = Json.texts(change.path("remove"));
        remove.forEach(HeaderNames::requireChangeable);
        return new RouteFilter.Headers(ofResponse, values(change.path("set")), values(change.path("add")), remove);
    }

    private static Map<String, String> values(JsonNode headers) {
        Map<String, String> values = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        for (JsonNode header : headers) {
            String name = Json.text(header, "name");
            String value = Json.text(header, "value").strip();
            HeaderNames.requireToken(name);
            HeaderNames.requireChangeable(name);
            if (!HEADER_VALUE.matches(value)) {
                throw new IllegalArgumentException("the value of the header " + name + " is not printable ASCII");
            }
            values.putIfAbsent(name, value);
        }
        return values;
    }

    private @Nullable ServiceBackendRef service(JsonNode reference) {
        ResourceKey key = Gateways.target(
                        reference, "Service", Resources.SERVICES, object.key().namespace())
                .orElse(null);
        if (key == null) {
            return unresolved("InvalidKind", "The backend " + Json.text(reference, "name") + " is not a Service");
        }
        String name = key.namespace() + '/' + key.name();
        if (!Gateways.mayRefer(object, "Service", key, grants)) {
            return unresolved("RefNotPermitted", "No ReferenceGrant allows the Service " + name);
        }
        StoredObject service = inputs.find(key).orElse(null);
        int port = reference.path("port").asInt();
        if (service == null) {
            return unresolved("BackendNotFound", "The Service " + name + " does not exist");
        }
        if (Json.text(service.view().path("spec"), "type").equals("ExternalName")) {
            // It could lead into a namespace that has granted nothing (CVE-2021-25740).
            return unresolved("InvalidKind", "The Service " + name + " has the type ExternalName");
        }
        if (GatewayService.isManaged(service)) {
            // A request that returns to the proxy would go round until it has taken the connections of all Gateways.
            return unresolved("InvalidKind", "The Service " + name + " belongs to a Gateway");
        }
        Optional<String> portName = ServiceEndpoints.portName(service.view(), port);
        if (portName.isEmpty()) {
            return unresolved("BackendNotFound", "The Service " + name + " has no TCP port " + port);
        }
        if (needsTls(key, portName.get())) {
            return unresolved(
                    "UnsupportedProtocol", "The Service " + name + " has a BackendTLSPolicy, which is not supported");
        }
        services.add(key);
        return new ServiceBackendRef(name, "", port);
    }

    /** Requests must not reach such a port in clear, or without a check of its certificate. */
    private boolean needsTls(ResourceKey service, String portName) {
        return tlsPolicies.stream()
                .flatMap(policy -> Gateways.targetsOf(policy, service).stream())
                .anyMatch(target -> target.path("sectionName").asText(portName).equals(portName));
    }

    private @Nullable ServiceBackendRef unresolved(String reason, String message) {
        unresolved.add(Verdict.no(Verdict.RESOLVED, reason, message));
        return null;
    }
}
