package dev.troupe.resource;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.api.Kinds;
import dev.troupe.api.ResourceKey;
import dev.troupe.protocol.journal.ChangeType;
import dev.troupe.protocol.journal.JournalEntry;
import dev.troupe.protocol.journal.ObjectEvent;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.object.UserInfo;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class AbsenceGuardTest {
    private static final UserInfo CONTROLLER = UserInfo.controller("generic-garbage-collector");
    private static final UserInfo OPERATOR = new UserInfo("system:serviceaccount:n:operator", List.of());
    private static final UserInfo ALICE = new UserInfo("alice", List.of());
    private static final String OWNED = "'ownerReferences': [{'kind': 'StatefulSet', 'name': 'web', 'uid': 'u'}]";

    private final AbsenceGuard guard =
            new AbsenceGuard(resource -> Kinds.builtIn().get(resource).kind());

    @Test
    void programsNeitherDeleteNorReleaseTheDependentsOfAnUnreadableOwner() {
        StoredObject pod = object("pods/n/web-0", OWNED, "");
        String owner = "statefulsets.apps/n/web";

        assertThat(waits(owner, CONTROLLER, pod, null)).isTrue();
        assertThat(waits(owner, OPERATOR, pod, object("pods/n/web-0", OWNED + ", 'deletionTimestamp': 'now'", "")))
                .isTrue();
        assertThat(waits(owner, CONTROLLER, pod, object("pods/n/web-0", "'labels': {}", "")))
                .isTrue();
        assertThat(waits(owner, CONTROLLER, pod, object("pods/n/web-0", OWNED, "'nodeName': 'a'")))
                .isFalse();
        assertThat(waits(owner, ALICE, pod, null)).isFalse();
    }

    @Test
    void podsAreDeletedWhateverElseHasTheNameOfTheirOwner() {
        StoredObject pod = object("pods/n/web-0", OWNED, "'nodeName': 'a'");

        assertThat(waits("services/n/web", CONTROLLER, pod, null)).isFalse();
        assertThat(waits("statefulsets.apps/other/web", CONTROLLER, pod, null)).isFalse();
        assertThat(waits("nodes//b", CONTROLLER, pod, null)).isFalse();
        assertThat(waits("nodes//a", CONTROLLER, pod, null)).isTrue();
    }

    @Test
    void aVolumeKeepsItsClaimAndAServiceItsAddress() {
        StoredObject volume =
                object("persistentvolumes//v", "'labels': {}", "'claimRef': {'namespace': 'n', 'name': 'data'}");
        StoredObject address = object(
                "ipaddresses.networking.k8s.io//10.0.0.1",
                "'labels': {}",
                "'parentRef': {'namespace': 'n', 'name': 'web'}");

        assertThat(waits("persistentvolumeclaims/n/data", CONTROLLER, volume, volume))
                .isTrue();
        assertThat(waits("persistentvolumeclaims/other/data", CONTROLLER, volume, volume))
                .isFalse();
        assertThat(waits("services/n/web", CONTROLLER, address, null)).isTrue();
    }

    @Test
    void anUnreadablePodOrJobIsNotReplaced() {
        StoredObject pod = object("pods/n/web-5d-abcde", "'generateName': 'web-5d-'", "");
        StoredObject job = object("jobs.batch/n/web-2", "'ownerReferences': [{'kind': 'CronJob', 'name': 'web'}]", "");

        assertThat(waits("pods/n/web-5d-fghij", CONTROLLER, null, pod)).isTrue();
        assertThat(waits("pods/n/web-5d-7c-fghij", CONTROLLER, null, pod)).isFalse();
        assertThat(waits("pods/other/web-5d-fghij", CONTROLLER, null, pod)).isFalse();
        assertThat(waits("jobs.batch/n/web-1", CONTROLLER, null, job)).isTrue();
    }

    @Test
    void aNamespaceWaitsForItsUnreadableContent() {
        StoredObject namespace = object("namespaces//n", "'deletionTimestamp': 'now'", "");

        assertThat(waits("configmaps/n/a", ALICE, namespace, null)).isTrue();
        assertThat(waits("configmaps/other/a", CONTROLLER, namespace, null)).isFalse();
    }

    /** @param after null for a removal */
    private boolean waits(
            String unreadable, UserInfo author, @Nullable StoredObject before, @Nullable StoredObject after) {
        ObjectEvent event = new ObjectEvent(List.of(), null, author, "update", Instant.EPOCH, null);
        JournalEntry entry = after == null
                ? new JournalEntry(ChangeType.DELETED, event, Objects.requireNonNull(before))
                : new JournalEntry(before == null ? ChangeType.CREATED : ChangeType.UPDATED, event, after);
        return guard.refusal(List.of(ResourceKey.parse(unreadable)), before, entry) != null;
    }

    private static StoredObject object(String path, String metadata, String spec) {
        ResourceKey key = ResourceKey.parse(path);
        String json = "{'apiVersion': 'v1', 'kind': 'Any', 'metadata': {'name': '%s', %s}, 'spec': {%s}}";
        return StoredObject.of(key, (ObjectNode)
                Json.read(json.formatted(key.name(), metadata, spec).replace('\'', '"')));
    }
}
