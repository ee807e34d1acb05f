package dev.troupe.api.podsecurity;

import static dev.troupe.api.podsecurity.Violations.named;
import static dev.troupe.api.podsecurity.Violations.quoted;
import static dev.troupe.api.podsecurity.Violations.security;
import static dev.troupe.api.podsecurity.Violations.setters;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** The restrictions of the level {@code baseline}: known privilege escalations. */
final class Baseline {
    private static final Set<String> CAPABILITIES = Set.of(
            "AUDIT_WRITE",
            "CHOWN",
            "DAC_OVERRIDE",
            "FOWNER",
            "FSETID",
            "KILL",
            "MKNOD",
            "NET_BIND_SERVICE",
            "SETFCAP",
            "SETGID",
            "SETPCAP",
            "SETUID",
            "SYS_CHROOT");

    /** Allowed kernel parameters, and the minor release that added them. */
    private static final Map<String, Integer> SYSCTLS = Map.ofEntries(
            Map.entry("kernel.shm_rmid_forced", 0),
            Map.entry("net.ipv4.ip_local_port_range", 0),
            Map.entry("net.ipv4.ip_unprivileged_port_start", 0),
            Map.entry("net.ipv4.ping_group_range", 0),
            Map.entry("net.ipv4.tcp_syncookies", 0),
            Map.entry("net.ipv4.ip_local_reserved_ports", 27),
            Map.entry("net.ipv4.tcp_fin_timeout", 29),
            Map.entry("net.ipv4.tcp_keepalive_intvl", 29),
            Map.entry("net.ipv4.tcp_keepalive_probes", 29),
            Map.entry("net.ipv4.tcp_keepalive_time", 29),
            Map.entry("net.ipv4.tcp_rmem", 32),
            Map.entry("net.ipv4.tcp_wmem", 32),
            Map.entry("net.ipv4.tcp_notsent_lowat", 37),
            Map.entry("net.ipv4.tcp_slow_start_after_idle", 37));

    private static final Set<String> SELINUX_TYPES =
            Set.of("", "container_t", "container_init_t", "container_kvm_t", "container_engine_t");
    private static final Set<String> SELINUX_TYPES_BEFORE_31 =
            Set.of("", "container_t", "container_init_t", "container_kvm_t");
    private static final List<String> HOST_NAMESPACES = List.of("hostNetwork", "hostPID", "hostIPC");
    private static final List<String> PROBES = List.of("livenessProbe", "readinessProbe", "startupProbe");

    private Baseline() {}

    /** @param alsoRestricted whether {@link Restricted} checks the same fields more strictly */
    static void check(JsonNode metadata, Violations found, boolean alsoRestricted) {
        appArmor(metadata, found);
        if (!alsoRestricted || !found.since(Restricted.CAPABILITIES_SINCE)) {
            capabilities(found);
        }
        namespaces(found);
        if (!alsoRestricted) {
            volumes(found);
        }
        ports(found);
        if (found.since(34)) {
            hosts(found);
        }
        privileged(found);
        procMount(found, alsoRestricted);
        seLinux(found);
        if (!alsoRestricted && found.since(Restricted.SECCOMP_SINCE)) {
            seccomp(found);
        }
        sysctls(found);
        hostProcess(found);
    }

    private static void appArmor(JsonNode metadata, Violations found) {
        Set<String> values = new TreeSet<>();
        boolean pod = isUnconfined(found.spec().path("securityContext").path("appArmorProfile"), values);
        List<String> containers =
                found.containers(container -> isUnconfined(security(container).path("appArmorProfile"), values));
        List<String> annotations = metadata.path("annotations").properties().stream()
                .filter(entry -> entry.getKey().startsWith("container.apparmor.security.beta.kubernetes.io/"))
                .filter(entry -> !entry.getValue().asText().isEmpty()
                        && !entry.getValue().asText().equals("runtime/default")
                        && !entry.getValue().asText().startsWith("localhost/"))
                .map(entry -> entry.getKey() + "=\"" + entry.getValue().asText() + '"')
                .toList();
        List<String> parts = new ArrayList<>();
        if (pod || !containers.isEmpty()) {
            parts.add(setters(pod, containers) + " must not set AppArmor profile type to " + quoted(values));
        }
        if (!annotations.isEmpty()) {
            parts.add((annotations.size() == 1 ? "annotation " : "annotations ") + String.join(", ", annotations));
        }
        if (!parts.isEmpty()) {
            found.add(
                    values.size() + annotations.size() == 1
                            ? "forbidden AppArmor profile"
                            : "forbidden AppArmor profiles",
                    String.join("; ", parts));
        }
    }

    private static boolean isUnconfined(JsonNode profile, Set<String> values) {
        boolean unconfined = Json.text(profile, "type").equals("Unconfined");
        if (unconfined) {
            values.add("Unconfined");
        }
        return unconfined;
    }

    private static void capabilities(Violations found) {
        Set<String> bad = new TreeSet<>();
        List<String> containers = found.containers(container -> added(container)
                        .filter(capability -> !CAPABILITIES.contains(capability))
                        .peek(bad::add)
                        .count()
                > 0);
        if (!containers.isEmpty()) {
            found.add(
                    "non-default capabilities",
                    named("container", containers) + " must not include " + quoted(bad)
                            + " in securityContext.capabilities.add");
        }
    }

    static Stream<String> added(JsonNode container) {
        return Json.texts(security(container).path("capabilities").path("add")).stream();
    }

    private static void seccomp(Violations found) {
        boolean pod = isUnconfined(found.spec().path("securityContext").path("seccompProfile"), new TreeSet<>());
        List<String> containers = found.containers(
                container -> isUnconfined(security(container).path("seccompProfile"), new TreeSet<>()));
        if (pod || !containers.isEmpty()) {
            found.add(
                    "seccompProfile",
                    setters(pod, containers) + " must not set securityContext.seccompProfile.type to \"Unconfined\"");
        }
    }

    private static void namespaces(Violations found) {
        List<String> shared = HOST_NAMESPACES.stream()
                .filter(field -> found.spec().path(field).asBoolean())
                .map(field -> field + "=true")
                .toList();
        if (!shared.isEmpty()) {
            found.add("host namespaces", String.join(", ", shared));
        }
    }

    private static void volumes(Violations found) {
        List<String> volumes = found.spec()
                .path("volumes")
                .valueStream()
                .filter(volume -> volume.has("hostPath"))
                .map(volume -> Json.text(volume, "name"))
                .toList();
        if (!volumes.isEmpty()) {
            found.add("hostPath volumes", named("volume", volumes));
        }
    }

    private static void ports(Violations found) {
        Set<String> ports = new TreeSet<>();
        List<String> containers = found.containers(container -> {
            List<String> own = container
                    .path("ports")
                    .valueStream()
                    .filter(port -> port.path("hostPort").asInt() != 0)
                    .map(port -> port.path("hostPort").asText())
                    .toList();
            ports.addAll(own);
            return !own.isEmpty();
        });
        if (!containers.isEmpty()) {
            found.add(
                    "hostPort",
                    named("container", containers)
                            + (containers.size() == 1 ? " uses " : " use ")
                            + (ports.size() == 1 ? "hostPort " : "hostPorts ")
                            + String.join(", ", ports));
        }
    }

    private static void privileged(Violations found) {
        List<String> containers = found.containers(
                container -> security(container).path("privileged").asBoolean());
        if (!containers.isEmpty()) {
            found.add("privileged", named("container", containers) + " must not set securityContext.privileged=true");
        }
    }

    private static void procMount(Violations found, boolean alsoRestricted) {
        Set<String> types = new TreeSet<>();
        List<String> containers = found.containers(container -> {
            String type = security(container).path("procMount").asText("Default");
            boolean bad = !type.equals("Default") && (alsoRestricted || !found.hasOwnUsers());
            if (bad) {
                types.add(type);
            }
            return bad;
        });
        if (!containers.isEmpty()) {
            found.add(
                    "procMount",
                    named("container", containers) + " must not set securityContext.procMount to " + quoted(types));
        }
    }

    private static void seLinux(Violations found) {
        Set<String> bad = new TreeSet<>();
        Set<String> types = found.since(31) ? SELINUX_TYPES : SELINUX_TYPES_BEFORE_31;
        boolean pod = hasBadLabel(found.spec().path("securityContext").path("seLinuxOptions"), types, bad);
        List<String> containers =
                found.containers(container -> hasBadLabel(security(container).path("seLinuxOptions"), types, bad));
        if (pod || !containers.isEmpty()) {
            found.add(
                    "seLinuxOptions",
                    setters(pod, containers) + " set forbidden securityContext.seLinuxOptions: "
                            + String.join("; ", bad));
        }
    }

    private static boolean hasBadLabel(JsonNode options, Set<String> types, Set<String> bad) {
        int before = bad.size();
        boolean wrong = false;
        if (!types.contains(Json.text(options, "type"))) {
            bad.add("type \"" + Json.text(options, "type") + '"');
            wrong = true;
        }
        for (String field : new String[] {"user", "role"}) {
            if (!Json.text(options, field).isEmpty()) {
                bad.add(field + " may not be set");
                wrong = true;
            }
        }
        return wrong || bad.size() > before;
    }

    private static void sysctls(Violations found) {
        List<String> bad = found.spec()
                .path("securityContext")
                .path("sysctls")
                .valueStream()
                .map(sysctl -> Json.text(sysctl, "name"))
                .filter(name -> !SYSCTLS.containsKey(name) || !found.since(SYSCTLS.getOrDefault(name, 0)))
                .toList();
        if (!bad.isEmpty()) {
            found.add("forbidden sysctls", String.join(", ", bad));
        }
    }

    private static void hostProcess(Violations found) {
        boolean pod = isHostProcess(found.spec().path("securityContext"));
        List<String> containers = found.containers(container -> isHostProcess(security(container)));
        if (pod || !containers.isEmpty()) {
            found.add(
                    "hostProcess",
                    setters(pod, containers) + " must not set securityContext.windowsOptions.hostProcess=true");
        }
    }

    private static boolean isHostProcess(JsonNode context) {
        return context.path("windowsOptions").path("hostProcess").asBoolean();
    }

    /** Probes and hooks that the node would send to hosts other than the pod. */
    private static void hosts(Violations found) {
        Set<String> hosts = new TreeSet<>();
        List<String> containers = found.containers(container -> {
            List<JsonNode> handlers = new ArrayList<>();
            PROBES.forEach(probe -> handlers.add(container.path(probe)));
            handlers.add(container.path("lifecycle").path("postStart"));
            handlers.add(container.path("lifecycle").path("preStop"));
            List<String> own = handlers.stream()
                    .flatMap(handler -> Stream.of(
                            Json.text(handler.path("httpGet"), "host"), Json.text(handler.path("tcpSocket"), "host")))
                    .filter(host -> !host.isEmpty())
                    .toList();
            hosts.addAll(own);
            return !own.isEmpty();
        });
        if (!containers.isEmpty()) {
            found.add(
                    "probe or lifecycle host",
                    named("container", containers)
                            + (containers.size() == 1 ? " uses " : " use ")
                            + (hosts.size() == 1 ? "probe or lifecycle host " : "probe or lifecycle hosts ")
                            + quoted(hosts));
        }
    }
}
