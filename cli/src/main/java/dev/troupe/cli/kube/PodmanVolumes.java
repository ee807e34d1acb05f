package dev.troupe.cli.kube;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The part of {@link PodmanManifests} for the volumes of a pod. */
final class PodmanVolumes {
    private static final Pattern PATH_WITH_OPTIONS = Pattern.compile("([^:]+):((?:ro|rw|z|Z)(?:,(?:ro|rw|z|Z))*)");

    private PodmanVolumes() {}

    static void adapt(ObjectNode spec, Path directory, Consumer<String> note) {
        if (!(spec.path("volumes") instanceof ArrayNode list)) {
            return;
        }
        List<ObjectNode> volumes = PodmanPod.objects(list);
        List<ObjectNode> mounts = PodmanPod.containers(spec).stream()
                .flatMap(container -> PodmanPod.objects(container.path("volumeMounts")).stream())
                .toList();
        mounts.forEach(PodmanVolumes::adaptMountOptions);
        for (ObjectNode volume : volumes) {
            leaveReadOnlyToMounts(volume, mounts);
            adaptHostPath(volume, directory, note);
        }
        Map<String, String> renamed = PodmanNames.rename(volumes);
        mounts.forEach(mount -> PodmanNames.change(mount, "name", name -> renamed.getOrDefault(name, name)));
        // podman lists a volume once for each container that mounts it.
        Set<JsonNode> seen = new HashSet<>();
        list.removeIf(volume -> !seen.add(volume));
    }

    /** podman reads {@code /data:ro,Z} as a path with options. */
    private static void adaptMountOptions(ObjectNode mount) {
        Matcher path = PATH_WITH_OPTIONS.matcher(Json.text(mount, "mountPath"));
        if (path.matches()) {
            mount.put("mountPath", path.group(1));
            if (path.group(2).contains("ro")) {
                mount.put("readOnly", true);
            }
        }
    }

    /** podman copies the flag of one mount to a volume that it has named, where it would bind the other mounts too. */
    private static void leaveReadOnlyToMounts(ObjectNode volume, List<ObjectNode> mounts) {
        String name = Json.text(volume, "name");
        boolean hasReadOnlyMount = mounts.stream()
                .anyMatch(mount -> Json.text(mount, "name").equals(name)
                        && mount.path("readOnly").asBoolean());
        if (hasReadOnlyMount
                && volume.path("persistentVolumeClaim") instanceof ObjectNode claim
                && name.equals(Json.text(claim, "claimName") + "-pvc")) {
            claim.remove("readOnly");
        }
    }

    /** podman's manual calls a path without a slash a named volume, and its code looks for it in the current directory. */
    private static void adaptHostPath(ObjectNode volume, Path directory, Consumer<String> note) {
        String path = Json.text(volume.path("hostPath"), "path");
        if (path.isEmpty() || path.startsWith("/")) {
            return;
        }
        ObjectNode hostPath = Json.child(volume, "hostPath");
        Path absolute = directory.resolve(path).normalize();
        if (path.equals("tmpfs") && Json.text(volume, "name").startsWith("tmpfs-host-")) {
            volume.remove("hostPath"); // what podman 4 writes for --tmpfs
            volume.putObject("emptyDir").put("medium", "Memory");
        } else if (path.contains("/") || hostPath.has("type") || Files.exists(absolute)) {
            hostPath.put("path", absolute.toString());
        } else {
            volume.remove("hostPath");
            volume.putObject("persistentVolumeClaim").put("claimName", path);
            note.accept(absolute + " does not exist, so the hostPath " + path + " is the name of a volume");
        }
    }
}
