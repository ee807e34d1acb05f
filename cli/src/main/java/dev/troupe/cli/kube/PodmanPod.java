package dev.troupe.cli.kube;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/** The part of {@link PodmanManifests} for the containers and the host names of a pod. */
final class PodmanPod {
    private PodmanPod() {}

    static void adapt(ObjectNode spec, Consumer<String> note) {
        List<ObjectNode> containers = containers(spec);
        PodmanNames.rename(containers)
                .forEach((old, name) -> note.accept("container " + old + " is " + name + " here"));
        for (ObjectNode container : containers) {
            adaptPullPolicy(container);
            objects(container.path("ports")).forEach(PodmanPod::adaptPort);
            if (container.path("securityContext") instanceof ObjectNode security) {
                adaptSecurity(security, spec.path("hostUsers").asBoolean(true), note);
            }
        }
        adaptHostname(spec, note);
        adaptHostAliases(spec, note);
    }

    static List<ObjectNode> containers(JsonNode spec) {
        List<ObjectNode> containers = new ArrayList<>(objects(spec.path("initContainers")));
        containers.addAll(objects(spec.path("containers")));
        return containers;
    }

    /** The objects in a list. The cluster refuses anything else, and names its place. */
    static List<ObjectNode> objects(JsonNode list) {
        return list.valueStream()
                .filter(ObjectNode.class::isInstance)
                .map(ObjectNode.class::cast)
                .toList();
    }

    private static void adaptPullPolicy(ObjectNode container) {
        PodmanNames.change(container, "imagePullPolicy", policy -> switch (policy.toLowerCase(Locale.ROOT)) {
            case "always", "newer", "ifnewer" -> "Always";
            case "missing", "ifmissing", "ifnotpresent" -> "IfNotPresent";
            case "never" -> "Never";
            default -> policy;
        });
        // podman's name for an image that was built here. No registry has it.
        if (Json.text(container, "image").startsWith("localhost/") && !container.has("imagePullPolicy")) {
            container.put("imagePullPolicy", "IfNotPresent");
        }
    }

    private static void adaptPort(ObjectNode port) {
        PodmanNames.change(port, "protocol", protocol -> protocol.toUpperCase(Locale.ROOT));
        if (port.has("hostPort")) {
            port.putIfAbsent("containerPort", port.get("hostPort"));
        }
    }

    private static void adaptSecurity(ObjectNode security, boolean hostUsers, Consumer<String> note) {
        // containerd adds the prefix again, and would then neither add nor drop the capability.
        for (JsonNode capabilities : security.path("capabilities")) {
            changeAll(capabilities, name -> name.replaceFirst("^CAP_", ""));
        }
        if (hostUsers && Json.text(security, "procMount").equals("Unmasked")) {
            security.remove("procMount");
            if (!security.path("privileged").asBoolean()) {
                note.accept("/proc stays masked, because procMount needs hostUsers: false");
            }
        }
        if (security.path("seLinuxOptions") instanceof ObjectNode options && options.remove("filetype") != null) {
            note.accept("seLinuxOptions.filetype has no effect");
        }
    }

    private static void adaptHostname(ObjectNode spec, Consumer<String> note) {
        String hostname = Json.text(spec, "hostname");
        if (PodmanNames.label(hostname).equals(hostname)) {
            return;
        }
        spec.remove("hostname");
        if (spec.path("hostNetwork").asBoolean()) {
            return; // podman has written the name of its machine
        }
        String name = PodmanNames.subdomain(hostname);
        spec.put(name.contains(".") ? "hostnameOverride" : "hostname", name);
        if (!name.equals(hostname)) {
            note.accept("the hostname " + hostname + " is " + name + " here");
        }
    }

    private static void adaptHostAliases(JsonNode spec, Consumer<String> note) {
        if (!(spec.path("hostAliases") instanceof ArrayNode aliases)) {
            return;
        }
        int before = aliases.size();
        aliases.removeIf(alias -> Json.text(alias, "ip").equals("host-gateway"));
        if (aliases.size() < before) {
            note.accept("the host aliases for host-gateway are left out; give them the address of the machine");
        }
        for (JsonNode alias : aliases) {
            changeAll(alias.path("hostnames"), hostname -> {
                String name = PodmanNames.subdomain(hostname);
                if (!name.equalsIgnoreCase(hostname)) {
                    note.accept("the host alias " + hostname + " is " + name + " here");
                }
                return name;
            });
        }
    }

    private static void changeAll(JsonNode list, UnaryOperator<String> rule) {
        if (list instanceof ArrayNode texts) {
            List<String> old = Json.texts(texts);
            texts.removeAll();
            old.forEach(text -> texts.add(rule.apply(text)));
        }
    }
}
