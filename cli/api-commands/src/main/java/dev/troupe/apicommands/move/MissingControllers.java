package dev.troupe.apicommands.move;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.Json;
import dev.troupe.api.select.LabelSelector;
import dev.troupe.api.view.OwnerReferenceView;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Finds what depends on a controller that stays behind. Such an object moves without an error, and fails later. */
final class MissingControllers {
    private final List<FoundObject> old;
    private final Set<String> oldIds = new HashSet<>();
    private final Map<String, FoundObject> future = new HashMap<>();

    /** The API groups that roles of service accounts name. */
    private final Set<String> operated = new HashSet<>();

    private final List<KnownController> missing;

    /** @param coming the objects that the new cluster has or gets */
    MissingControllers(List<FoundObject> old, List<FoundObject> coming) {
        this.old = old;
        old.forEach(object -> oldIds.add(object.id()));
        coming.forEach(object -> future.put(object.id(), object));
        List<String> programs = new ArrayList<>();
        for (FoundObject object : coming) {
            if (object.is("Deployment|StatefulSet|DaemonSet|ClusterRoleBinding")) {
                programs.add(object.name());
            }
            boolean ofAccount =
                    object.tree().path("subjects").findValuesAsText("kind").contains("ServiceAccount");
            if (ofAccount && future.get(object.roleId()) instanceof FoundObject role) {
                MoveSelection.groupsOfRole(role).forEach(operated::add);
            }
        }
        this.missing = KnownController.ALL.stream()
                .filter(known -> programs.stream().noneMatch(known::isNamed))
                .toList();
    }

    /** The warnings for an object that moves. */
    List<String> of(FoundObject object) {
        List<String> found = new ArrayList<>();
        if (object.isCustom() && !operated.contains(object.group())) {
            found.add("no role of a service account names " + object.group() + "; move or install its operator too");
        }
        for (KnownController known : missing) {
            if (known.isNeededBy(object.tree())) {
                found.add(
                        "without " + known.name() + ", " + known.loss() + "; move or install " + known.name() + " too");
            }
        }
        if (object.is("Namespace")) {
            old.stream()
                    .filter(each -> each.is("MutatingWebhookConfiguration") && !future.containsKey(each.id()))
                    .filter(each ->
                            each.tree().path("webhooks").valueStream().anyMatch(hook -> changesPods(hook, object)))
                    .forEach(
                            each -> found.add(
                                    "the webhook " + each.name()
                                            + " can change its pods, for example add sidecars, and stays behind; move or install it too"));
        }
        return found;
    }

    private boolean changesPods(JsonNode webhook, FoundObject namespace) {
        boolean ofPods = webhook.path("rules")
                .valueStream()
                .flatMap(rule -> Json.texts(rule.path("resources")).stream())
                .anyMatch(Set.of("pods", "*", "*/*")::contains);
        Stream<FoundObject> pods =
                old.stream().filter(each -> each.is("Pod") && each.namespace().equals(namespace.name()));
        JsonNode podSelector = webhook.path("objectSelector");
        return ofPods
                && selects(webhook.path("namespaceSelector"), namespace)
                && (podSelector.isEmpty() || pods.anyMatch(pod -> selects(podSelector, pod)));
    }

    private static boolean selects(JsonNode selector, FoundObject object) {
        return selector.isEmpty()
                || LabelSelector.of(selector).matches(object.metadata().labels());
    }

    /** Why the owner of an object that is left out will not create it again; empty if it will, or if nobody needs it to. */
    Optional<String> lostOwner(FoundObject object) {
        for (OwnerReferenceView owner : object.metadata().ownerReferences()) {
            String group = owner.apiVersion().replaceFirst("/?[^/]*$", "");
            String clusterWide = owner.kind() + " /" + owner.name();
            String name = "its owner " + owner.kind() + ' ' + owner.name();
            if (oldIds.contains(clusterWide)
                    && !future.containsKey(clusterWide)
                    && !owner.kind().equals("Node")) {
                return Optional.of(name + " stays behind, so nothing creates it again");
            }
            if (FoundObject.isCustom(group) && !operated.contains(group)) {
                return Optional.of("the operator of " + name + " stays behind, so nothing creates it again");
            }
        }
        return Optional.empty();
    }
}
