package dev.troupe.cli.kube;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.Json;
import dev.troupe.client.manifest.Manifest;
import dev.troupe.pki.client.RestResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/** Deletes the objects of a file: first those with pods, then what the pods used. */
final class KubeRemover {
    private static final String CLAIM = "PersistentVolumeClaim";

    private final KubeApi api;
    private final Consumer<String> say;

    /** @param say receives a line about each object that stays */
    KubeRemover(KubeApi api, Consumer<String> say) {
        this.api = api;
        this.say = say;
    }

    /**
     * Deletes the objects that exist, and returns when they are gone.
     *
     * @param targets in the order of their creation
     * @param volumes whether to delete claims of volumes, too
     */
    Removal remove(List<ManifestTarget> targets, boolean volumes) {
        List<ManifestTarget> workloads = targets.stream()
                .filter(target -> Workload.isWorkload(target.manifest()))
                .toList();
        List<String> pods = removeWorkloads(workloads);
        List<ManifestTarget> others = new ArrayList<>(
                targets.stream().filter(target -> !workloads.contains(target)).toList());
        if (volumes) {
            workloads.forEach(target -> others.addAll(claimsOf(target)));
        }
        others.removeIf(target -> !volumes && keepsVolumes(target));
        List<ManifestTarget> removed = new ArrayList<>();
        for (ManifestTarget target : others.reversed()) {
            if (delete(target, false)) {
                removed.add(target);
            }
        }
        removed.forEach(this::awaitGone);
        return new Removal(pods, removed);
    }

    /** Deletes objects together with their pods. Returns the pods' names. */
    List<String> removeWorkloads(List<ManifestTarget> workloads) {
        List<String> pods = new ArrayList<>();
        List<ManifestTarget> deleted = new ArrayList<>();
        for (ManifestTarget target : workloads) {
            RestResponse answer = api.get(target.path());
            if (answer.ok()) {
                for (JsonNode pod : NamespacePods.read(api, target.namespace()).of(answer.body())) {
                    pods.add(Json.text(pod.path("metadata"), "name"));
                }
                if (delete(target, true)) {
                    deleted.add(target);
                }
            }
        }
        deleted.forEach(this::awaitGone);
        return pods;
    }

    private boolean delete(ManifestTarget target, boolean parts) {
        RestResponse answer = api.delete(target.path(), parts);
        return !answer.missing() && answer.orThrow(target).ok();
    }

    private void awaitGone(ManifestTarget target) {
        Polling.untilTrue("the end of " + target, () -> api.get(target.path()).missing());
    }

    private boolean keepsVolumes(ManifestTarget target) {
        if (target.kind().equals("Namespace")
                && !api.list(target.path() + "/persistentvolumeclaims").isEmpty()) {
            say.accept("namespace " + target.name() + " stays, because it has volumes; --force deletes both");
            return true;
        }
        return target.kind().equals(CLAIM);
    }

    /** The claims that a StatefulSet has created from its templates. They are named after template, set and number. */
    private List<ManifestTarget> claimsOf(ManifestTarget workload) {
        String collection = "/api/v1/namespaces/" + workload.namespace() + "/persistentvolumeclaims";
        List<ManifestTarget> claims = new ArrayList<>();
        for (JsonNode template : workload.manifest().object().path("spec").path("volumeClaimTemplates")) {
            Pattern names = Pattern.compile(
                    Pattern.quote(Json.text(template.path("metadata"), "name") + '-' + workload.name()) + "-\\d+");
            for (JsonNode claim : api.list(collection)) {
                String name = Json.text(claim.path("metadata"), "name");
                if (names.matcher(name).matches()) {
                    var object = Json.object().put("apiVersion", "v1").put("kind", CLAIM);
                    object.putObject("metadata").put("name", name);
                    claims.add(new ManifestTarget(
                            new Manifest(workload.manifest().origin(), object), collection, workload.namespace()));
                }
            }
        }
        return claims;
    }
}
