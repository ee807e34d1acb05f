package dev.troupe.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.plan.report.FindingSubject;
import dev.troupe.plan.report.PlanReporter;
import dev.troupe.protocol.object.UserInfo;
import dev.troupe.protocol.simulation.FindingType;
import dev.troupe.protocol.simulation.PlanRequest;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Scripts and commands of other versions read the report, so its names and their order must stay. */
class PlanFormatTest {
    private static final String POD = """
            ---
            {apiVersion: v1, kind: Pod, metadata: {name: %s}, spec: {nodeName: %s, containers: [{name: c, image: one}]}}
            """;

    private static String withoutRevision(JsonNode report) {
        return report.toString().replaceFirst("^\\{\"revision\":\\d+,", "{");
    }

    @Test
    void objectsWorkloadsAndFindingsKeepTheirFields() {
        try (PlannedCluster cluster = new PlannedCluster()) {
            cluster.create(POD.formatted("old", "node-1") + """
                    ---
                    {apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRole, metadata: {name: drainer},
                     rules: [{apiGroups: [""], resources: [nodes, pods/eviction], verbs: ["*"]}]}
                    ---
                    {apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRoleBinding, metadata: {name: drainer},
                     roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: drainer},
                     subjects: [{apiGroup: rbac.authorization.k8s.io, kind: User, name: ann}]}
                    """);
            ObjectNode request = PlannedCluster.applying(POD.formatted("new", "node-2"));
            request.putArray("drain").add("node-1");
            assertThat(withoutRevision(cluster.plan(request, PlannedCluster.ADMIN)))
                    .isEqualTo("""
                    {"objects":[{"kind":"Pod","namespace":"shop","name":"new","result":"created"}],"workloads":[\
                    {"kind":"Pod","namespace":"shop","name":"old","restart":0,"start":0,"stop":1,\
                    "stoppedPods":[{"name":"old","node":"node-1"}],"startedOn":{}},\
                    {"kind":"Pod","namespace":"shop","name":"new","restart":0,"start":1,"stop":0,\
                    "stoppedPods":[],"startedOn":{"node-2":1}}],\
                    "problems":[{"type":"not-replaced","kind":"Pod","namespace":"shop","name":"old",\
                    "message":"stops, and has no controller that replaces it"}],"warnings":[]}""");

            JsonNode hidden = cluster.plan(PlannedCluster.ofNodes("drain", "node-1"), new UserInfo("ann", List.of()));
            assertThat(withoutRevision(hidden)).isEqualTo("""
                    {"objects":[],"workloads":[{"hidden":true,"restart":0,"start":0,"stop":1}],\
                    "problems":[{"type":"not-replaced","hidden":true,"count":1}],"warnings":[]}""");
        }
    }

    @Test
    void theServerReadsTheRequestThatTheCommandWrites() throws IOException {
        PlanRequest request = new PlanRequest("", List.of(), List.of("a"), List.of(), "shop", false);
        assertThat(Json.mapper().writeValueAsString(request)).isEqualTo("""
                {"fieldManager":"","objects":[],"drain":["a"],"lose":[],"namespace":"shop"}""");
        assertThat(PlanRequestParser.parse(Json.mapper().writeValueAsBytes(request)))
                .isEqualTo(request);
    }

    @Test
    void aRequestThatReachesOtherNamespacesCannotHoldTheirRollouts() throws IOException {
        byte[] drain =
                Json.mapper().writeValueAsBytes(new PlanRequest("", List.of(), List.of("a"), List.of(), "shop", true));
        assertThatThrownBy(() -> PlanRequestParser.parse(drain))
                .hasMessageContaining("only objects of its own namespace");
    }

    @Test
    void anEmptyNamespaceIsLeftOutButAnEmptyMessageIsNot() {
        PlanReporter report = new PlanReporter();
        FindingSubject node = new FindingSubject("Node", "", "a");
        report.object(node, "changed");
        report.addPod(FindingType.WARNING, node, "");
        assertThat(Json.toTree(report.toReport(0))).hasToString("""
                {"revision":0,"objects":[{"kind":"Node","name":"a","result":"changed"}],"workloads":[],"problems":[],\
                "warnings":[{"type":"warning","kind":"Node","name":"a","pods":1,"message":""}]}""");
    }
}
