package dev.troupe.api.validation.pod;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.validation.common.Addresses;
import dev.troupe.api.validation.common.Errors;
import dev.troupe.api.validation.common.Fields;
import dev.troupe.api.validation.common.LabelRules;
import dev.troupe.api.validation.common.Names;
import dev.troupe.api.validation.common.Path;
import dev.troupe.api.view.ContainerView;
import dev.troupe.api.view.PodSpecView;
import dev.troupe.api.view.PodView;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Validates changes of a Pod's status. */
final class PodStatusRules {
    private static final Set<String> SYSTEM_CONDITIONS = Set.of("PodScheduled", "Ready", "Initialized");

    private PodStatusRules() {}

    static void check(ObjectNode old, ObjectNode next, Errors errors) {
        JsonNode before = Fields.object(old, "status");
        JsonNode after = Fields.object(next, "status");
        conditions(Fields.list(after, "conditions"), errors);
        String nominated = Fields.text(after, "nominatedNodeName");
        if (!nominated.isEmpty() && !nominated.equals(Fields.text(before, "nominatedNodeName"))) {
            errors.invalid(Path.STATUS.child("nominatedNodeName"), nominated, Names.dnsSubdomain(nominated));
        }
        String quality = Fields.text(before, "qosClass");
        if (!quality.isEmpty() && !quality.equals(Fields.text(after, "qosClass"))) {
            errors.invalid(Path.STATUS.child("qosClass"), Fields.text(after, "qosClass"), Errors.IMMUTABLE);
        }
        PodSpecView spec = PodView.of(old).spec();
        if (spec.allContainers().stream().noneMatch(ContainerView::canRestartAll)) {
            transitions(before, after, "containerStatuses", spec.containers(), spec.restartPolicy(), errors);
            transitions(before, after, "initContainerStatuses", spec.initContainers(), spec.restartPolicy(), errors);
        }
        transitions(before, after, "ephemeralContainerStatuses", List.of(), "Never", errors);
        ClaimStatusesRules.check(Fields.object(old, "spec"), before, after, errors);
        addresses(after, "podIPs", errors);
        hostAddresses(after, errors);
    }

    private static void conditions(JsonNode conditions, Errors errors) {
        int i = 0;
        for (JsonNode condition : conditions) {
            String type = Fields.text(condition, "type");
            // Kubernetes reports these below metadata, and with a capital letter.
            Path path = Path.METADATA.child("conditions").index(i++).child("Type");
            if (!SYSTEM_CONDITIONS.contains(type)) {
                LabelRules.labelName(type, path, errors);
            }
        }
    }

    /** A terminated container that must not be restarted cannot run again. */
    private static void transitions(
            JsonNode before,
            JsonNode after,
            String list,
            List<ContainerView> containers,
            String policy,
            Errors errors) {
        int i = 0;
        for (JsonNode old : Fields.list(before, list)) {
            Path path = Path.STATUS.child(list).index(i++).child("state");
            JsonNode terminated = Fields.object(Fields.object(old, "state"), "terminated");
            String name = Fields.text(old, "name");
            int exitCode = (int) Fields.number(terminated, "exitCode");
            if (terminated.isMissingNode() || mayRestart(containers, name, exitCode, policy)) {
                continue;
            }
            for (JsonNode next : Fields.list(after, list)) {
                boolean ended = Fields.has(Fields.object(next, "state"), "terminated");
                if (Fields.text(next, "name").equals(name) && !ended) {
                    errors.forbidden(path, "may not be transitioned to non-terminated state");
                }
            }
        }
    }

    private static boolean mayRestart(List<ContainerView> containers, String name, int exitCode, String policy) {
        return containers.stream()
                .filter(container -> container.name().equals(name))
                .findFirst()
                .map(container -> container.restartsAfter(exitCode, policy))
                .orElse(policy.equals("Always"));
    }

    private static void addresses(JsonNode status, String list, Errors errors) {
        JsonNode addresses = Fields.list(status, list);
        Path path = Path.STATUS.child(list);
        Set<String> seen = new HashSet<>();
        int v6 = 0;
        int i = 0;
        for (JsonNode entry : addresses) {
            String address = Fields.text(entry, "ip");
            Path at = path.index(i++);
            Addresses.ip(address, at, errors);
            v6 += address.indexOf(':') >= 0 ? 1 : 0;
            if (!seen.add(address)) {
                errors.duplicate(at, entry, "");
            }
        }
        if (addresses.size() > 2 || (addresses.size() == 2 && v6 != 1)) {
            errors.invalid(path, addresses, "may specify no more than one IP for each IP family");
        }
    }

    private static void hostAddresses(JsonNode status, Errors errors) {
        JsonNode first = Fields.list(status, "hostIPs").path(0);
        String own = Fields.text(status, "hostIP");
        if (!own.isEmpty()) {
            Addresses.ip(own, Path.STATUS.child("hostIP"), errors);
        }
        if (first.isMissingNode()) {
            return;
        }
        String address = Fields.text(first, "ip");
        if (!address.equals(own)) {
            errors.invalid(Path.STATUS.child("hostIPs").index(0).child("ip"), address, "must be equal to `hostIP`");
        }
        addresses(status, "hostIPs", errors);
    }
}
