package dev.troupe.history.undo;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.protocol.object.UserInfo;
import dev.troupe.undoplanner.plan.Action;
import dev.troupe.undoplanner.plan.DeclaredDifferences;
import dev.troupe.undoplanner.plan.Note;
import dev.troupe.undoplanner.plan.Step;
import dev.troupe.undoplanner.plan.StepDependencies;
import dev.troupe.undoplanner.plan.Timeline;
import dev.troupe.undoplanner.plan.UndoPlan;
import dev.troupe.undoplanner.plan.UndoPlanner;
import dev.troupe.undoplanner.plan.UndoSelection;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class UndoPlannerTest extends UndoRows {
    private static final String AUTOSCALER =
            UserInfo.controller("horizontal-pod-autoscaler").user();
    private static final String COLLECTOR =
            UserInfo.controller("generic-garbage-collector").user();
    private static final String SETS =
            UserInfo.controller("statefulset-controller").user();
    private static final String SET = "statefulsets.apps/n/db";
    private static final String CLAIM = "persistentvolumeclaims/n/data-db-1";
    private static final String LEAVING =
            "metadata: {ownerReferences: [{kind: Pod, name: db-1, uid: pod, controller: true}]}, spec: {volumeName: v}";

    /** Versions of one Deployment: its first spec, and then a user and a spec for each change. */
    private void deployment(String first, String... changes) throws IOException {
        row("", "", "deployments.apps/n/web", "spec: {" + first + '}');
        for (int index = 0; index < changes.length; index += 2) {
            row(changes[index], "UPDATED", "deployments.apps/n/web", "spec: {" + changes[index + 1] + '}');
        }
    }

    private static String set(int replicas) {
        return "kind: StatefulSet, spec: {replicas: " + replicas + ", volumeClaimTemplates: [{metadata: {name: data}}],"
                + " persistentVolumeClaimRetentionPolicy: {whenScaled: Delete}}";
    }

    private void scaleDown(String user) throws IOException {
        row("", "", SET, set(2));
        row("", "", CLAIM, "spec: {volumeName: v}");
        row(user, "UPDATED", SET, set(1));
        row(SETS, "UPDATED", CLAIM, LEAVING);
    }

    @Test
    void deletesWhatIsContainedOrOwnedFirstAndKnowsWhatADeletionTakes() throws IOException {
        row("alice", "CREATED", "namespaces//n", "kind: Namespace");
        row("alice", "CREATED", "deployments.apps/n/web", "kind: Deployment");
        row("alice", "CREATED", CLAIM, "metadata: {ownerReferences: [{kind: Deployment, name: web, uid: web}]}");
        List<Step> steps = undo("alice").steps();
        assertThat(steps).extracting(step -> step.key().name()).containsExactly("data-db-1", "web", "n");
        for (int deletion = 0; deletion < steps.size(); deletion++) {
            Step step = steps.get(deletion);
            assertThat(steps.stream().filter(other -> StepDependencies.takes(step, other)))
                    .containsExactlyElementsOf(steps.subList(0, deletion));
        }
    }

    @Test
    void leavesTheMarkOfAnImport() throws IOException {
        row("", "", CLAIM, "spec: {volumeName: v}");
        row("alice", "UPDATED", CLAIM, "metadata: {annotations: {troupe.dev/import: a}}, spec: {volumeName: v}");
        assertThat(undo("alice").steps()).isEmpty();
    }

    @Test
    void leavesWhatStandsForTheDataOfVolumes() throws IOException {
        String snapshots = "volumesnapshots.snapshot.storage.k8s.io/n/";
        row("", "", snapshots + "deleted", "");
        row("alice", "DELETED", snapshots + "deleted", "");
        row("alice", "CREATED", snapshots + "new", "");
        row("alice", "CREATED", "volumeoperations.troupe.dev/n/move", "");
        row("alice", "CREATED", "volumesnapshotcontents.snapshot.storage.k8s.io//content", "");
        row("", "", "volumecopies.troupe.dev//copy", "spec: {discard: false}");
        row("alice", "UPDATED", "volumecopies.troupe.dev//copy", "spec: {discard: true}");
        assertThat(undo("").steps()).isEmpty();
        assertThat(undo("").notes()).extracting(Note::type).containsExactly(Note.Type.LOST, Note.Type.LEFT);

        Map<ResourceKey, Timeline> timelines = Timeline.of(lines);
        assertThat(timelines.keySet().stream()
                        .map(named -> new UndoSelection(0, Long.MAX_VALUE, "", named))
                        .flatMap(named -> UndoPlanner.plan(timelines, named, List.of()).steps().stream())
                        .map(step -> step.action() + " " + step.key()))
                .containsExactly("DELETE " + snapshots + "new");
    }

    @Test
    void findsWhatPeopleHavePutIntoANamespaceSinceThePlan() throws IOException {
        row("alice", "CREATED", "namespaces//n", "");
        Step deletion = undo("alice").steps().getFirst();
        lines.clear();
        row("bob", "CREATED", "configmaps/other/c", "");
        row("bob", "CREATED", "configmaps/n/brief", "");
        row("bob", "DELETED", "configmaps/n/brief", "");
        row(SETS, "CREATED", CLAIM, "");
        assertThat(StepDependencies.newcomer(deletion, Timeline.of(lines).values()))
                .isEmpty();
        row("bob", "CREATED", "configmaps/n/c", "");
        assertThat(StepDependencies.newcomer(deletion, Timeline.of(lines).values()))
                .contains(ResourceKey.parse("configmaps/n/c"));
    }

    @Test
    void bringsBackTheClaimsOfAScaleDownBeforeTheReplicas() throws IOException {
        scaleDown("alice");
        assertThat(undo("alice").notes()).extracting(Note::type).containsExactly(Note.Type.LOST);
        row(COLLECTOR, "DELETED", CLAIM, LEAVING);
        UndoPlan plan =
                UndoPlanner.plan(Timeline.of(lines), new UndoSelection(2, 3, "", ResourceKey.parse(SET)), List.of());
        assertThat(plan.steps()).extracting(Step::action).containsExactly(Action.CREATE, Action.UPDATE);
        assertThat(plan.steps().getFirst().wanted().path("metadata").has("ownerReferences"))
                .isFalse();
        assertThat(StepDependencies.needs(plan.steps().getLast(), plan.steps().getFirst()))
                .isTrue();
        assertThat(plan.notes()).isEmpty();
        assertThat(undo("bob").steps()).isEmpty();
    }

    @Test
    void leavesTheClaimsOfAnAutoscalerAndOfEphemeralVolumes() throws IOException {
        scaleDown(AUTOSCALER);
        row(COLLECTOR, "DELETED", CLAIM, LEAVING);
        row("", "", "persistentvolumeclaims/n/db-1-scratch", LEAVING);
        row(COLLECTOR, "DELETED", "persistentvolumeclaims/n/db-1-scratch", LEAVING);
        assertThat(undo("").steps()).isEmpty();
        lines.removeIf(line -> Json.text(line, "name").equals("db")); // as the server does, if no person has changed it
        assertThat(undo("").steps()).isEmpty();
    }

    @Test
    void aStatefulSetNeedsItsOwnClaimsAndTheyDoNotNeedIt() throws IOException {
        String owned = "metadata: {ownerReferences: [{kind: StatefulSet, name: db, uid: db, controller: true}]}";
        for (String type : List.of("", "DELETED")) {
            String user = type.isEmpty() ? "" : "alice";
            row(user, type, CLAIM, owned);
            row(user, type, "persistentvolumeclaims/n/data-other-db-1", "");
            row(user, type, SET, set(2));
        }
        List<Step> steps = undo("alice").steps();
        assertThat(steps.stream().filter(other -> StepDependencies.needs(steps.getLast(), other)))
                .extracting(step -> step.key().name())
                .containsExactly("data-db-1");
        assertThat(StepDependencies.needs(steps.getFirst(), steps.getLast())).isFalse();
    }

    @Test
    void bringsBackTheFirstClaimAndNotItsEmptySuccessor() throws IOException {
        String first = "spec: {volumeName: full, size: 9}";
        String second = "metadata: {uid: second}, spec: {volumeName: empty, size: 1}";
        row("", "", CLAIM, first);
        row("alice", "DELETED", CLAIM, first);
        row(SETS, "CREATED", CLAIM, second);
        assertThat(undo("").notes().getFirst().message()).endsWith("troupe undo pvc/data-db-1 -n n --to 1");
        row("alice", "DELETED", CLAIM, second);
        assertThat(undo("").steps())
                .extracting(step -> step.base().object().at("/spec/volumeName").asText())
                .containsExactly("full");
        assertThat(spec(undo(""))).isEqualTo("{size:9}");
        row("alice", "CREATED", CLAIM, "metadata: {uid: third}, " + first);
        assertThat(undo("")).isEqualTo(new UndoPlan(List.of(), List.of()));
    }

    @Test
    void finishesAnInterruptedReplacementButRespectsOtherDeletions() throws IOException {
        String web = "deployments.apps/n/web";
        String marked = "metadata: {annotations: {troupe.dev/undoing: replacement}}, spec: {selector: b}";
        deployment("selector: a", "alice", "selector: b");
        row("bob", "UPDATED", web, marked);
        row("carol", "DELETED", web, marked);
        assertThat(undo("alice").steps()).isEmpty();
        assertThat(undo("alice").notes()).extracting(Note::type).containsExactly(Note.Type.CONFLICT);
        lines.removeLast();
        row("bob", "DELETED", web, marked);
        assertThat(undo("alice").steps()).extracting(Step::action).containsExactly(Action.CREATE);
        assertThat(undo("alice").steps().getFirst().wanted())
                .isEqualTo(Json.read("{\"metadata\":{\"name\":\"web\"},\"spec\":{\"selector\":\"a\"}}"));
        row("bob", "CREATED", web, "metadata: {uid: second}, spec: {selector: a}");
        assertThat(undo("alice")).isEqualTo(new UndoPlan(List.of(), List.of()));
    }

    @Test
    void warnsOfDeletingTheObjectOfAnOperator() throws IOException {
        row("alice", "CREATED", "databases.example.com/n/db", "");
        assertThat(undo("").steps().getFirst().warnings())
                .singleElement()
                .asString()
                .contains("claims");
    }

    @Test
    void leavesReplicasToAnAutoscaler() throws IOException {
        deployment(
                "replicas: 1, paused: false",
                "alice",
                "replicas: 2, paused: true",
                AUTOSCALER,
                "replicas: 5, paused: true");
        UndoPlan plan = undo("");
        assertThat(spec(plan)).isEqualTo("{replicas:5,paused:false}");
        assertThat(plan.notes()).extracting(Note::type).containsExactly(Note.Type.LEFT);
    }

    @Test
    void putsAnElementBackInItsPlaceAmongThoseOfOthers() throws IOException {
        deployment(
                "env: [{name: a}, {name: b}, {name: c}]",
                "alice",
                "env: [{name: a}, {name: c}]",
                "bob",
                "env: [{name: z}, {name: a}, {name: c}]");
        assertThat(spec(undo("alice"))).isEqualTo("{env:[{name:z},{name:a},{name:b},{name:c}]}");
    }

    @Test
    void writesNoVersionThatCannotBeRead() throws IOException {
        row("", "", "deployments.apps/n/web", "metadata: {uid: unreadable}");
        row("alice", "UPDATED", "deployments.apps/n/web", "spec: {replicas: 2}");
        assertThat(undo("alice").steps()).isEmpty();
        assertThat(undo("alice").notes())
                .extracting(Note::message)
                .containsExactly("one of its stored versions cannot be read");
    }

    @Test
    void doesNotLeaveHalfOfWhatSomebodyHasBuiltOn() throws IOException {
        deployment("", "alice", "probe: {path: a}", "bob", "probe: {path: a, period: 5}");
        assertThat(undo("alice").steps()).isEmpty();
        assertThat(undo("alice").notes())
                .extracting(Note::message)
                .containsExactly("spec.probe was changed later by bob (revision 3)");
    }

    @Test
    void goesBackOnlyToTheValueOfSomebodyElse() throws IOException {
        deployment(
                "replicas: 1, args: [a]",
                "alice",
                "replicas: 2, args: [a, b]",
                "bob",
                "replicas: 3, args: [a, b, c]",
                "alice",
                "replicas: 4, args: [a, b, c, d]");
        UndoPlan plan = undo("alice");
        assertThat(spec(plan)).isEqualTo("{replicas:3,args:[a,b,c]}");
        assertThat(plan.notes())
                .extracting(Note::message)
                .containsExactly("spec.args was changed later by bob (revision 3)");
    }

    @Test
    void doesNotOverwriteAnObjectThatSomebodyElseHasCreatedAgain() throws IOException {
        row("", "", "configmaps/n/c", "data: {a: old}");
        row("alice", "DELETED", "configmaps/n/c", "data: {a: old}");
        row("bob", "CREATED", "configmaps/n/c", "metadata: {uid: second}, data: {a: new}");
        assertThat(undo("alice").steps()).isEmpty();
        assertThat(undo("alice").notes()).extracting(Note::type).containsExactly(Note.Type.CONFLICT);
        assertThat(undo("").steps())
                .extracting(step -> step.wanted().at("/data/a").asText())
                .containsExactly("old");
    }

    @Test
    void createsTheClaimsOfAStatefulSetBeforeIt() throws IOException {
        String claim =
                "metadata: {ownerReferences: [{kind: StatefulSet, name: db, uid: db, controller: true}]}, spec: {volumeName: v}";
        row("", "", "statefulsets.apps/n/db", "kind: StatefulSet");
        row("", "", "persistentvolumeclaims/n/data-db-0", claim);
        row("alice", "DELETED", "statefulsets.apps/n/db", "kind: StatefulSet");
        row(COLLECTOR, "DELETED", "persistentvolumeclaims/n/data-db-0", claim);
        assertThat(undo("alice").steps()).extracting(step -> step.key().name()).containsExactly("data-db-0", "db");
        assertThat(undo("bob").steps()).isEmpty();
    }

    @Test
    void namesWhatDestroysDataOrRunsAgain() throws IOException {
        row("", "", "jobs.batch/n/migrate", "");
        row("", "", "jobs.batch/n/expired", "");
        row("alice", "DELETED", "jobs.batch/n/migrate", "status: {conditions: [{type: Complete, status: 'True'}]}");
        row(UserInfo.controller("ttl-after-finished-controller").user(), "DELETED", "jobs.batch/n/expired", "");
        row("alice", "CREATED", "persistentvolumeclaims/n/data", "");
        assertThat(undo("").steps())
                .flatExtracting(Step::warnings)
                .containsExactly(
                        "it had finished, and runs again",
                        "deletes the content of the volume, unless that is retained or kept");
    }

    @Test
    void doesNotCreateASecretWithoutItsContent() throws IOException {
        row("", "", "secrets/n/db", "");
        row("alice", "DELETED", "secrets/n/db", "");
        lines.forEach(line -> ((ObjectNode) line).put("withheld", true));
        assertThat(undo("").steps()).isEmpty();
        assertThat(undo("").notes()).extracting(Note::type).containsExactly(Note.Type.LOST);
    }

    @Test
    void seesWhetherAChangeAfterThePlanIsInTheWay() {
        JsonNode planned = Json.read("{\"spec\":{\"a\":2,\"b\":1}}");
        JsonNode patch = Json.read("{\"spec\":{\"a\":1}}");
        assertThat(DeclaredDifferences.overwrites(patch, planned, Json.read("{\"spec\":{\"a\":2,\"b\":9}}")))
                .isFalse();
        assertThat(DeclaredDifferences.overwrites(patch, planned, Json.read("{\"spec\":{\"a\":3,\"b\":1}}")))
                .isTrue();
    }

    @Test
    void leavesTroupesOwnStateAndDeletedTokensAloneUnlessTheyAreNamed() throws IOException {
        String revoked = "configmaps/kube-system/troupe-revoked-certificates";
        row("", "", "secrets/kube-system/bootstrap-token-abcdef", "");
        row("admin", "DELETED", "secrets/kube-system/bootstrap-token-abcdef", "");
        row("admin", "CREATED", "secrets/kube-system/bootstrap-token-thiefs", "");
        row("admin", "CREATED", "configmaps/kube-system/troupe-ca-rotation", "");
        row("admin", "CREATED", "configmaps/n/troupe-network", "");
        row("admin", "CREATED", revoked, "data: {user.a: '2026-01-01T00:00:00Z thief'}");

        UndoPlan plan = undo("admin");
        assertThat(plan.steps())
                .extracting(step -> step.key().name())
                .containsExactlyInAnyOrder("bootstrap-token-thiefs", "troupe-network");
        assertThat(plan.notes()).extracting(Note::type).hasSize(3).containsOnly(Note.Type.LEFT);

        UndoSelection named = new UndoSelection(0, Long.MAX_VALUE, "", ResourceKey.parse(revoked));
        assertThat(UndoPlanner.plan(Timeline.of(lines), named, List.of()).steps())
                .map(RegainedAccess::named)
                .flatExtracting(Step::warnings)
                .containsExactly("gives access back: revoked certificates of thief are valid again");
    }
}
