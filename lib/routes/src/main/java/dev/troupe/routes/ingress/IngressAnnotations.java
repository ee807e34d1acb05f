package dev.troupe.routes.ingress;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.view.ObjectMetaView;
import dev.troupe.protocol.network.IngressClasses;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The annotations with which an Ingress addresses other controllers. The lists are sorted, and an entry has the cause if the value is
 * invalid.
 *
 * @param guards decide who may reach the Ingress and are not obeyed, so it is closed
 * @param ignored the others that are not obeyed, except guards that are switched off
 * @param obeyed the annotations of ingress-nginx that Troupe understands
 * @param nginx the behavior that the obeyed annotations ask for
 */
public record IngressAnnotations(List<String> guards, List<String> ignored, List<String> obeyed, NginxIngress nginx) {
    private static final Pattern FOREIGN = Pattern.compile(
            "(.+\\.)?("
                    + "ingress\\.kubernetes\\.io|nginx\\.(org|com)|f5\\.com|haproxy\\.(org|com)|haproxy-ingress\\.github\\.io"
                    + "|router\\.openshift\\.io|konghq\\.com|apisix\\.apache\\.org|projectcontour\\.io|ingress\\.cilium\\.io)/.+");

    /** The controllers share most names, so each counts under every prefix. */
    private static final Pattern GUARD = Pattern.compile(
            "auth-(secret|url|uri|tls-secret|tls-match-cn)|basic-auth-secret|jwt-key|client-ca|mutual-authentication"
                    + "|(black|block|deny)-?list(-source-range)?|http-(allow|block)-methods|waf(v2)?-acl-(id|arn)"
                    + "|.+-snippets?|config-(backend|frontend)|cr-backend|app-protect-dos-resource"
                    + "|router\\.(middlewares|tls\\.options)|policies|plugins|plugin-config-name");

    private static final Pattern ALLOW_LIST =
            Pattern.compile("(ip_)?(white|allow)-?list(-source-range)?|inbound-cidrs");
    private static final Pattern SWITCH = Pattern.compile(
            "auth-type|auth-tls-verify-client|oauth|waf|app-protect-enable|enable-(modsecurity|owasp-core-rules|global-auth)");
    private static final Pattern OFF = Pattern.compile("(?i)false|f|0|off|no|none");

    /** Guards that have no effect if this other annotation is off. */
    private static final Map<String, String> DEPENDS_ON = Map.of(
            "auth-secret", "auth-type",
            "auth-tls-secret", "auth-tls-verify-client",
            "auth-tls-match-cn", "auth-tls-verify-client",
            "enable-owasp-core-rules", "enable-modsecurity",
            "modsecurity-snippet", "enable-modsecurity");

    private static final Pattern OF_HOST =
            Pattern.compile(".+/(auth-tls-.+|server-snippets?( .+)?|router\\.tls\\.options)");

    /** Without these, a request could reach what the Ingress's author has kept from it. */
    private static final Pattern CLOSES_IF_INVALID =
            Pattern.compile("auth-.+|.+-source-range|.+-snippet|satisfy|rewrite-target");

    /** Reads them, whatever the Ingress's class is. See {@link IngressClasses#withDefaults}. */
    public static IngressAnnotations of(JsonNode ingress) {
        ObjectMetaView metadata = ObjectMetaView.of(ingress);
        NginxValues values = new NginxValues(metadata);
        NginxIngress nginx = new NginxIngress(ingress, values);
        List<String> guards = new ArrayList<>();
        List<String> ignored = new ArrayList<>();
        List<String> obeyed = new ArrayList<>();
        for (String key : new TreeSet<>(metadata.annotations().keySet())) {
            String name = key.startsWith(IngressClasses.NGINX) ? name(key) : "";
            if (values.invalid().get(name) instanceof String cause) {
                (CLOSES_IF_INVALID.matcher(name).matches() ? guards : ignored).add(key + " (" + cause + ")");
            } else if (values.understood().contains(name)) {
                obeyed.add(key);
            } else if (FOREIGN.matcher(key).matches() && (!isGuard(key) || isOn(key, metadata))) {
                (isGuard(key) ? guards : ignored).add(key);
            }
        }
        // With ingress-nginx, another Ingress can make it a regular expression. Taken literally, it would guard
        // nothing.
        if (nginx.guards()) {
            IngressProblems.literalPatterns(ingress, nginx)
                    .forEach(path -> guards.add("its guards for the path " + path + " (it lacks use-regex)"));
        }
        return new IngressAnnotations(guards, ignored, obeyed, nginx);
    }

    private static String name(String key) {
        return key.substring(key.indexOf('/') + 1);
    }

    private static boolean isGuard(String key) {
        return Stream.of(GUARD, ALLOW_LIST, SWITCH)
                .anyMatch(names -> names.matcher(name(key)).matches());
    }

    private static boolean isOn(String key, ObjectMetaView metadata) {
        String name = name(key);
        String value = metadata.annotation(key).strip();
        String main = DEPENDS_ON.get(name);
        if (value.isEmpty() || (main != null && isOff(metadata.annotation(key.replace('/' + name, '/' + main))))) {
            return false;
        }
        if (ALLOW_LIST.matcher(name).matches()) {
            return !List.of(value.split("[,\\s]+")).contains("0.0.0.0/0");
        }
        return !(SWITCH.matcher(name).matches() && isOff(value));
    }

    private static boolean isOff(String value) {
        return OFF.matcher(value.strip()).matches();
    }

    /** Whether a guard protects whole hosts, with the paths of other Ingresses. One without backends can mean nothing else. */
    public boolean guardsHosts(JsonNode ingress) {
        return guards.stream().anyMatch(OF_HOST.asMatchPredicate())
                || (!guards.isEmpty() && IngressProblems.backends(ingress).isEmpty());
    }
}
