package dev.troupe.cli.kube;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.api.validation.common.Names;
import dev.troupe.apicommands.manifest.Manifest;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/** Changes what podman writes or accepts into what Kubernetes needs for the same effect. Other kinds than podman's only get the mark of {@link Ownership}. */
public final class PodmanManifests {
    private static final Set<String> OTHER_KINDS = Set.of("Service", "PersistentVolumeClaim", "ConfigMap", "Secret");

    /** Annotations that change what podman does, with the name of a container after the slash. */
    private static final Pattern OPTIONS = Pattern.compile("io\\.podman\\.annotations\\."
            + "(ulimit|pids-limit|cpuset|memory-nodes|userns|init|seccomp|apparmor|volumes-from|publish-all|kube\\.image\\..*)(/.*)?"
            + "|volume\\.podman\\.io/.*");

    /** The values of these annotations that ask for nothing. */
    private static final Set<String> DEFAULTS = Set.of("", "false", "local", "host");

    private PodmanManifests() {}

    /** Keeps two things of a file from getting one name. */
    private static final class GivenNames {
        private final Map<List<String>, String> originals = new HashMap<>();

        void give(Manifest manifest, String kind, String original, String name) {
            String other = originals.put(List.of(kind, manifest.namespace(), name), original);
            if (other != null && !other.equals(original)) {
                throw new IllegalArgumentException(manifest + ": both " + other + " and " + original
                        + " would be named " + name + "; rename one of them");
            }
        }
    }

    /**
     * Changes the objects in place.
     *
     * @param directory the one in which relative paths start
     * @param say receives a line for each change that users can notice, and for what has no effect
     * @return the objects to create
     * @throws IllegalArgumentException if two objects would get the same name
     */
    public static List<Manifest> adapt(List<Manifest> manifests, Path directory, Consumer<String> say) {
        List<Manifest> adapted = new ArrayList<>();
        GivenNames names = new GivenNames();
        for (Manifest manifest : manifests) {
            String subject = manifest.kind() + ' ' + manifest.name();
            Consumer<String> note = text -> say.accept(subject + ": " + text);
            if (isServiceWithoutPorts(manifest)) {
                note.accept("it has no ports, and is left out");
                continue;
            }
            markOriginalName(manifest);
            if (Workload.isOfPodman(manifest) || isOtherKind(manifest)) {
                rename(manifest, names, note);
                adapt(manifest, directory, note);
                renameReferences(manifest, names, note);
            }
            adapted.add(manifest);
        }
        return adapted;
    }

    private static boolean isOtherKind(Manifest manifest) {
        return manifest.apiVersion().equals("v1") && OTHER_KINDS.contains(manifest.kind());
    }

    private static boolean isServiceWithoutPorts(Manifest manifest) {
        JsonNode spec = manifest.object().path("spec");
        return manifest.kind().equals("Service")
                && Json.text(spec, "type").equals("NodePort")
                && spec.path("ports").isEmpty();
    }

    private static void adapt(Manifest manifest, Path directory, Consumer<String> note) {
        ObjectNode object = manifest.object();
        adaptMetadata(object.path("metadata"), note);
        switch (manifest.kind()) {
            case "Service" -> adaptService(object.path("spec"));
            case "PersistentVolumeClaim" -> NamedVolumes.complete(object);
            case "Deployment", "DaemonSet", "Job" -> adaptController(manifest, note);
            default -> {}
        }
        Workload.of(object).ifPresent(kind -> {
            if (kind.podSpec(object) instanceof ObjectNode spec) {
                PodmanPod.adapt(spec, note);
                PodmanVolumes.adapt(spec, directory, note);
            }
        });
    }

    private static void rename(Manifest manifest, GivenNames names, Consumer<String> note) {
        String original = manifest.name();
        String name = switch (manifest.kind()) {
            case "Service" -> PodmanNames.label(original);
            case "Job" -> PodmanNames.job(original);
            default -> PodmanNames.subdomain(original);
        };
        names.give(manifest, manifest.kind(), original, name);
        if (!name.equals(original)) {
            Json.child(manifest.object(), "metadata").put("name", name);
            note.accept("its name is " + name + " here");
        }
    }

    /** References follow the names of their objects, which the file need not declare. */
    private static void renameReferences(Manifest manifest, GivenNames names, Consumer<String> note) {
        PodmanReferences.forgetRenamed(manifest.object());
        for (PodmanReferences.Reference reference : PodmanReferences.of(manifest.object())) {
            String original = reference.name();
            String name = PodmanNames.subdomain(original);
            // Not compared with the declared objects: podman writes My_Data in a claim, and my-data here.
            names.give(manifest, "reference to " + reference.kind(), original, name);
            if (!name.equals(original)) {
                PodmanReferences.rename(manifest.object(), reference, name);
                if (reference.kind().equals(PodmanReferences.CLAIM)) {
                    note.accept("the volume " + original + " is the claim " + name + " here");
                }
            }
        }
    }

    /** A StatefulSet copies the mark of a template, which is its own name, to the claims that it creates. */
    private static void markOriginalName(Manifest manifest) {
        Ownership.mark(manifest.object(), manifest.name());
        if (Workload.isWorkload(manifest)) {
            PodmanPod.objects(manifest.object().at("/spec/volumeClaimTemplates"))
                    .forEach(template -> Ownership.mark(template, manifest.name()));
        }
    }

    private static void adaptMetadata(JsonNode metadata, Consumer<String> note) {
        adaptLabels(metadata.path("labels"), note);
        if (!(metadata.path("annotations") instanceof ObjectNode annotations)) {
            return;
        }
        for (String key : keys(annotations)) {
            String value = Json.text(annotations, key);
            if (!Names.qualified(key.toLowerCase(Locale.ROOT)).isEmpty()) {
                annotations.remove(key);
                note.accept("the annotation " + key + " has no valid name, and is left out");
            } else if (OPTIONS.matcher(key).matches() && !DEFAULTS.contains(value.toLowerCase(Locale.ROOT))) {
                note.accept("the annotation " + key + " has no effect");
            }
        }
    }

    private static void adaptLabels(JsonNode labels, Consumer<String> note) {
        if (!(labels instanceof ObjectNode object)) {
            return;
        }
        for (String key : keys(labels)) {
            if (!Names.qualified(key).isEmpty()) {
                object.remove(key);
                note.accept("the label " + key + " has no valid name, and is left out");
            }
        }
        adaptLabelValues(labels);
    }

    /** Selectors keep all their keys: without one, they would select more. */
    private static void adaptLabelValues(JsonNode labels) {
        keys(labels).forEach(key -> PodmanNames.change(labels, key, PodmanNames::labelValue));
    }

    private static List<String> keys(JsonNode object) {
        return object.propertyStream().map(Map.Entry::getKey).toList();
    }

    /** podman names a port by its number, and repeats it for each protocol and each port of the host. */
    private static void adaptService(JsonNode spec) {
        adaptLabelValues(spec.path("selector"));
        if (!(spec.path("ports") instanceof ArrayNode ports)) {
            return;
        }
        Set<JsonNode> seen = new HashSet<>();
        ports.removeIf(port ->
                port instanceof ObjectNode object && !seen.add(object.deepCopy().without("nodePort")));
        Set<String> names = new HashSet<>();
        for (JsonNode port : ports) {
            String protocol = port.path("protocol").asText("TCP").toLowerCase(Locale.ROOT);
            PodmanNames.change(port, "name", name -> names.add(name) ? name : name + '-' + protocol);
        }
    }

    /** podman runs the template as one pod, and needs no selector for that. */
    private static void adaptController(Manifest manifest, Consumer<String> note) {
        if (!(manifest.object().path("spec") instanceof ObjectNode spec)
                || !(spec.path("template") instanceof ObjectNode template)) {
            return;
        }
        adaptMetadata(template.path("metadata"), note);
        adaptLabelValues(spec.at("/selector/matchLabels"));
        if (manifest.kind().equals("Job")) {
            Json.child(template, "spec").putIfAbsent("restartPolicy", template.textNode("Never"));
        } else if (!spec.hasNonNull("selector")) {
            ObjectNode labels = Json.child(Json.child(template, "metadata"), "labels");
            labels.putIfAbsent("app", labels.textNode(PodmanNames.labelValue(manifest.name())));
            spec.putObject("selector").set("matchLabels", labels.deepCopy());
        }
    }

    /** podman runs one replica. More than one on each node would wait for the host's port for ever. */
    static void limitReplicas(Manifest manifest, int nodes, Consumer<String> say) {
        JsonNode spec = manifest.object().path("spec");
        boolean hasHostPort = spec.findValues("hostPort").stream().anyMatch(port -> port.asInt() != 0);
        if (hasHostPort && nodes > 0 && spec.path("replicas").asInt(1) > nodes) {
            Json.child(manifest.object(), "spec").put("replicas", nodes);
            say.accept("Deployment " + manifest.name() + ": replicas is lowered to " + nodes
                    + ", because only one pod on each node can have the hostPort");
        }
    }
}
