package dev.troupe.apicommands.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.api.Json;
import dev.troupe.protocol.simulation.PlanReport;
import org.junit.jupiter.api.Test;

class PlanTextTest {
    @Test
    void unknownFieldsAreIgnoredAndUnknownValuesAreShownAsTheyAre() {
        PlanReport report = PlanReport.read(Json.read("""
                {"cost":1,"objects":[{"kind":"Node","name":"a","result":"adopted","cost":1}],
                 "problems":[{"type":"too-hot","kind":"Node","name":"a"}]}"""));
        assertThat(PlanText.of(report)).contains("  adopted  Node a", "  too-hot  Node a: ");
    }

    @Test
    void aReportHasSectionsAndASummary() {
        PlanReport report = PlanReport.read(Json.read("""
                {"objects":[{"kind":"Deployment","namespace":"shop","name":"web","result":"changed"},
                            {"kind":"Namespace","name":"shop","result":"unchanged"}],
                 "workloads":[{"kind":"Deployment","namespace":"shop","name":"web","restart":2,"start":1,"stop":0,
                               "startedOn":{"a":1,"b":2}},
                              {"hidden":true,"restart":0,"start":0,"stop":1}],
                 "problems":[{"type":"no-node","kind":"Deployment","namespace":"shop","name":"web","pods":1,"message":"0/2 nodes"}],
                 "warnings":[{"type":"preempted","hidden":true,"count":1}]}"""));
        assertThat(String.join("\n", PlanText.of(report))).isEqualTo("""
                Objects
                  changed  Deployment shop/web
                  1 unchanged

                Pods
                  Deployment shop/web: 2 pods restart, 1 starts (1 on a, 2 on b)
                  workloads that you may not read: 1 pod stops

                Warnings
                  preempted  1 object that you may not read

                Problems
                  no-node  Deployment shop/web, 1 pod: 0/2 nodes

                Plan: 2 pods restart, 1 starts, 1 stops; 1 problem, 1 warning. The cluster was not changed.""");
    }
}
