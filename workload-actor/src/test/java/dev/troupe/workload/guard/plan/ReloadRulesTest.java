package dev.troupe.workload.guard.plan;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.protocol.object.StoredObject;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReloadRulesTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            troupe.dev/restart-on-change=true                 |                | configmaps | true  | true
            troupe.dev/restart-on-change=true                 |                | secrets    | false | false
            reloader.stakater.com/auto=true                   |                | secrets    | true  | true
            reloader.stakater.com/auto=false                  |                | secrets    | true  | false
            reloader.stakater.com/auto=true                   | ignore         | secrets    | true  | false
            secret.reloader.stakater.com/auto=true            |                | configmaps | true  | false
            configmap.reloader.stakater.com/auto=true         |                | configmaps | true  | true
            reloader.stakater.com/search=true                 |                | configmaps | true  | false
            reloader.stakater.com/search=true                 | match          | configmaps | true  | true
            reloader.stakater.com/search=true                 | match          | configmaps | false | false
            secret.reloader.stakater.com/reload=db, app       |                | secrets    | false | true
            secret.reloader.stakater.com/reload=(,a.+         |                | secrets    | false | true
            secret.reloader.stakater.com/reload=ap            |                | secrets    | true  | false
            secret.reloader.stakater.com/reload=app           |                | configmaps | true  | false
            reloader.stakater.com/auto=true;secrets.exclude.reloader.stakater.com/reload=x, app | | secrets    | true | false
            reloader.stakater.com/auto=true;secrets.exclude.reloader.stakater.com/reload=x, app | | configmaps | true | true
            """)
    void theAnnotationsChooseTheObjects(
            String annotations, String mark, String resource, boolean used, boolean restarts) {
        ReloadRules rules = new ReloadRules(workload(annotations, "/metadata"), false);

        assertThat(rules.restartsFor(config(resource, mark), used)).isEqualTo(restarts);
    }

    @Test
    void reloadersAnnotationsMayBeOnThePodsAndAreLeftToARunningReloader() {
        GuardedWorkload workload = workload("reloader.stakater.com/auto=true", "/spec/template/metadata");

        assertThat(new ReloadRules(workload, false).restartsFor(config("secrets", "other"), true))
                .isTrue();
        assertThat(new ReloadRules(workload, true).asksForAny()).isFalse();
    }

    @Test
    void thePausePeriodDelaysTheRestart() {
        GuardedWorkload workload = workload("deployment.reloader.stakater.com/pause-period=5m", "/metadata");

        assertThat(new ReloadRules(workload, false).delay()).hasMinutes(5);
    }

    private static GuardedWorkload workload(String annotations, String place) {
        ObjectNode tree = object("Deployment");
        for (String annotation : annotations.split(";", -1)) {
            String[] parts = annotation.split("=", 2);
            tree.withObject(place + "/annotations").put(parts[0], parts[1]);
        }
        return new GuardedWorkload(StoredObject.of(new ResourceKey(Resources.DEPLOYMENTS, "shop", "app"), tree));
    }

    private static StoredObject config(String resource, String mark) {
        ObjectNode tree = object("Any");
        tree.withObject("/metadata/annotations").put("reloader.stakater.com/" + mark, "true");
        return StoredObject.of(new ResourceKey(resource, "shop", "app"), tree);
    }

    private static ObjectNode object(String kind) {
        ObjectNode tree = Json.object().put("apiVersion", "v1").put("kind", kind);
        tree.putObject("metadata").put("name", "app");
        return tree;
    }
}
