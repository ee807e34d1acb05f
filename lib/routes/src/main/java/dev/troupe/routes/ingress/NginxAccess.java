package dev.troupe.routes.ingress;

import static dev.troupe.routes.ingress.NginxValues.require;

import dev.troupe.api.ResourceKey;
import dev.troupe.api.view.ObjectMetaView;
import dev.troupe.protocol.network.IngressClasses;
import dev.troupe.routes.Access;
import dev.troupe.routes.HeaderNames;
import dev.troupe.routes.RouteFilter;
import dev.troupe.routes.ServiceBackendRef;
import dev.troupe.routes.Template;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads the annotations of ingress-nginx that decide who may reach an Ingress. */
final class NginxAccess {
    private static final Pattern URL = Pattern.compile(
            "(https?|\\$scheme|\\$pass_access_scheme)://"
                    + "(?:\\$(?:host|http_host|best_http_host|server_name)|([A-Za-z0-9._-]+|\\[[0-9A-Fa-f:]+]))(?::([0-9]{1,5}))?([/?$].*)?");
    private static final Pattern SERVICE = Pattern.compile("([^.]+)\\.([^.]+)\\.svc(\\.cluster\\.local)?\\.?");
    private static final String RETURN = "$scheme://$http_host$escaped_request_uri";

    private final NginxValues values;
    private final ObjectMetaView metadata;

    private NginxAccess(NginxValues values, ObjectMetaView metadata) {
        this.values = values;
        this.metadata = metadata;
    }

    /**
     * Null if everybody may. The caller closes the Ingress if one of the values is invalid.
     *
     * @param input changes of the client's headers that an authentication service must see
     */
    static @Nullable Access of(NginxValues values, ObjectMetaView metadata, List<RouteFilter.SetHeader> input) {
        HeaderSnippet snippet = HeaderSnippet.of(
                values,
                "auth-snippet",
                read -> require(read.response.isEmpty() && read.hidden.isEmpty(), "it changes the service's response"));
        List<RouteFilter.SetHeader> headers =
                Stream.concat(input.stream(), snippet.request.stream()).toList();
        NginxAccess reader = new NginxAccess(values, metadata);
        values.flag("enable-global-auth", true); // IngressClasses has applied it
        Access access = new Access(
                values.ranges("allowlist-source-range", "whitelist-source-range"),
                values.ranges("denylist-source-range"),
                values.peek("auth-type").equals("basic") ? values.get("auth-type", _ -> reader.basic()) : null,
                values.get("auth-url", url -> reader.external(url, headers)),
                values.word("satisfy", "all", "all", "any").equals("any"));
        boolean open = access.allowed().isEmpty() && access.denied().isEmpty();
        return open && access.basic() == null && access.external() == null ? null : access;
    }

    private Access.Basic basic() {
        ResourceKey secret = IngressClasses.passwords(metadata)
                .orElseThrow(() -> new IllegalArgumentException("auth-secret names no Secret of this namespace"));
        values.get("auth-secret", text -> text);
        return new Access.Basic(
                secret,
                values.word("auth-secret-type", "auth-file", "auth-file", "auth-map")
                        .equals("auth-map"),
                values.get("auth-realm", text -> text.replaceAll("[^ -~]|[\"\\\\]", ""), ""));
    }

    private Access.External external(String text, List<RouteFilter.SetHeader> headers) {
        Matcher url = URL.matcher(text);
        require(url.matches(), "it is no URL with a fixed host or $host");
        boolean tls = !url.group(1).equals("http");
        String host = Objects.requireNonNullElse(url.group(2), "").toLowerCase(Locale.ROOT);
        int port = url.group(3) == null ? (tls ? 443 : 80) : Integer.parseInt(url.group(3));
        require(port > 0 && port <= 65_535, "its port is invalid");
        String target = Objects.requireNonNullElse(url.group(4), "");
        values.get("auth-proxy-set-headers", _ -> {
            throw new IllegalArgumentException("Troupe reads no ConfigMap for an Ingress");
        });
        values.get("auth-always-set-cookie", any -> any); // they always are
        List<String> copied = values.tokens("auth-response-headers", "");
        copied.forEach(HeaderNames::requireChangeable);
        String parameter = values.text("auth-signin-redirect-param", "[\\w-]+", "the name of a parameter", "rd");
        ServiceBackendRef service = service(host, port);
        // At the proxy's own port, it would lead to any other site, with the node's address.
        require(
                service != null
                        || headers.stream().noneMatch(header -> header.name().equalsIgnoreCase("Host")),
                "a snippet can set Host only if this URL names a Service");
        return new Access.External(
                tls,
                host,
                port,
                service,
                consent(service),
                new Template(target.matches("/.*|\\$(request_)?uri.*") ? target : '/' + target),
                values.text("auth-method", "GET|HEAD|POST|PUT|PATCH|DELETE|OPTIONS", "a method", "GET"),
                copied,
                values.get("auth-signin", signIn -> signIn(signIn, parameter)),
                values.get("auth-request-redirect", Template::new, new Template("$request_uri")),
                headers);
    }

    private static @Nullable ServiceBackendRef service(String host, int port) {
        Matcher name = SERVICE.matcher(host);
        if (!name.matches()) {
            return null;
        }
        return new ServiceBackendRef(name.group(2) + '/' + name.group(1), "", port);
    }

    /** The proxy connects as the node, which no network policy stops. So a Service of another namespace must agree. */
    private Access.@Nullable Consent consent(@Nullable ServiceBackendRef service) {
        if (service == null) {
            return null;
        }
        String namespace = service.service().substring(0, service.service().indexOf('/'));
        if (namespace.equals(metadata.namespace())
                || IngressClasses.authNamespaces(metadata).contains(namespace)) {
            return null;
        }
        return new Access.Consent(service.service(), metadata.namespace());
    }

    private static Template signIn(String url, String parameter) {
        boolean complete = url.contains('?' + parameter + '=') || url.contains('&' + parameter + '=');
        return new Template(complete ? url : url + (url.contains("?") ? '&' : '?') + parameter + '=' + RETURN);
    }
}
