package dev.troupe.api.podsecurity;

import static dev.troupe.api.podsecurity.Violations.named;
import static dev.troupe.api.podsecurity.Violations.quoted;
import static dev.troupe.api.podsecurity.Violations.security;
import static dev.troupe.api.podsecurity.Violations.setters;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** The additional requirements of the level {@code restricted}. */
final class Restricted {
    private static final Set<String> VOLUMES = Set.of(
            "configMap",
            "csi",
            "downwardAPI",
            "emptyDir",
            "ephemeral",
            "image",
            "persistentVolumeClaim",
            "projected",
            "secret");
    private static final Set<String> PROFILES = Set.of("RuntimeDefault", "Localhost");

    /** The minor releases that added these checks. */
    static final int CAPABILITIES_SINCE = 22;

    static final int SECCOMP_SINCE = 19;

    private Restricted() {}

    static void check(Violations found) {
        if (found.since(8) && !found.isForWindows()) {
            escalation(found);
        }
        if (found.since(CAPABILITIES_SINCE) && !found.isForWindows()) {
            capabilities(found);
        }
        volumes(found);
        nonRoot(found);
        if (found.since(23)) {
            user(found);
        }
        if (found.since(SECCOMP_SINCE) && !found.isForWindows()) {
            seccomp(found);
        }
    }

    private static void escalation(Violations found) {
        List<String> containers = found.containers(container ->
                security(container).path("allowPrivilegeEscalation").asBoolean(true));
        if (!containers.isEmpty()) {
            found.add(
                    "allowPrivilegeEscalation != false",
                    named("container", containers) + " must set securityContext.allowPrivilegeEscalation=false");
        }
    }

    private static void capabilities(Violations found) {
        List<String> keeping = found.containers(container -> !Json.texts(
                        security(container).path("capabilities").path("drop"))
                .contains("ALL"));
        Set<String> bad = new TreeSet<>();
        List<String> adding = found.containers(container -> {
            List<String> own = Baseline.added(container)
                    .filter(capability -> !capability.equals("NET_BIND_SERVICE"))
                    .toList();
            bad.addAll(own);
            return !own.isEmpty();
        });
        List<String> details = new ArrayList<>();
        if (!keeping.isEmpty()) {
            details.add(named("container", keeping) + " must set securityContext.capabilities.drop=[\"ALL\"]");
        }
        if (!adding.isEmpty()) {
            details.add(named("container", adding) + " must not include " + quoted(bad)
                    + " in securityContext.capabilities.add");
        }
        if (!details.isEmpty()) {
            found.add("unrestricted capabilities", String.join("; ", details));
        }
    }

    private static void volumes(Violations found) {
        List<String> volumes = new ArrayList<>();
        Set<String> types = new TreeSet<>();
        for (JsonNode volume : found.spec().path("volumes")) {
            for (var field : volume.properties()) {
                if (!field.getKey().equals("name") && !VOLUMES.contains(field.getKey())) {
                    volumes.add(Json.text(volume, "name"));
                    types.add(field.getKey());
                }
            }
        }
        if (!volumes.isEmpty()) {
            found.add(
                    "restricted volume types",
                    named("volume", volumes)
                            + (volumes.size() == 1 ? " uses " : " use ")
                            + (types.size() == 1 ? "restricted volume type " : "restricted volume types ")
                            + quoted(types));
        }
    }

    private static void nonRoot(Violations found) {
        if (found.hasOwnUsers()) {
            return;
        }
        JsonNode byPod = found.spec().path("securityContext").path("runAsNonRoot");
        boolean podForbids = byPod.isBoolean() && !byPod.asBoolean();
        List<String> forbidding = found.containers(container -> {
            JsonNode own = security(container).path("runAsNonRoot");
            return own.isBoolean() && !own.asBoolean();
        });
        if (podForbids || !forbidding.isEmpty()) {
            found.add(
                    "runAsNonRoot != true",
                    setters(podForbids, forbidding) + " must not set securityContext.runAsNonRoot=false");
            return;
        }
        List<String> silent = found.containers(
                container -> !security(container).path("runAsNonRoot").asBoolean(byPod.asBoolean()));
        if (!silent.isEmpty()) {
            found.add(
                    "runAsNonRoot != true",
                    "pod or " + named("container", silent) + " must set securityContext.runAsNonRoot=true");
        }
    }

    private static void user(Violations found) {
        if (found.hasOwnUsers()) {
            return;
        }
        boolean pod = isRoot(found.spec().path("securityContext"));
        List<String> containers = found.containers(container -> isRoot(security(container)));
        if (pod || !containers.isEmpty()) {
            found.add("runAsUser=0", setters(pod, containers) + " must not set runAsUser=0");
        }
    }

    private static boolean isRoot(JsonNode context) {
        return context.path("runAsUser").isNumber() && context.path("runAsUser").asLong() == 0;
    }

    private static void seccomp(Violations found) {
        String byPod = profile(found.spec().path("securityContext"));
        Set<String> bad = new TreeSet<>();
        boolean podBad = !byPod.isEmpty() && !PROFILES.contains(byPod);
        if (podBad) {
            bad.add(byPod);
        }
        List<String> containers = found.containers(container -> {
            String own = profile(security(container));
            boolean wrong = !own.isEmpty() && !PROFILES.contains(own);
            if (wrong) {
                bad.add(own);
            }
            return wrong;
        });
        if (!bad.isEmpty()) {
            found.add(
                    "seccompProfile",
                    setters(podBad, containers) + " must not set securityContext.seccompProfile.type to "
                            + quoted(bad));
            return;
        }
        List<String> silent = found.containers(
                container -> byPod.isEmpty() && profile(security(container)).isEmpty());
        if (!silent.isEmpty()) {
            found.add(
                    "seccompProfile",
                    "pod or " + named("container", silent)
                            + " must set securityContext.seccompProfile.type to \"RuntimeDefault\" or \"Localhost\"");
        }
    }

    private static String profile(JsonNode context) {
        return Json.text(context.path("seccompProfile"), "type");
    }
}
