package dev.troupe.workload.guard;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.controller.ObjectWriter;
import dev.troupe.protocol.controller.Controller;
import dev.troupe.protocol.controller.EventRecorder;
import dev.troupe.testkit.InMemoryCluster;
import dev.troupe.testkit.ManualClock;
import dev.troupe.workload.guard.plan.ConfigContent;
import dev.troupe.workload.guard.plan.GuardNotes;
import dev.troupe.workload.guard.plan.GuardPhase;
import dev.troupe.workload.guard.plan.GuardedWorkload;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The guard knows the rollout that a release was watching, and sees no further change in it. */
class ITGuardOfFormats {
    /** Since format 7, the notes have only the Secrets that ask for the guard. */
    @ParameterizedTest
    @CsvSource({"4,true", "5,true", "6,true", "7,false"})
    void theNotesDescribeTheWorkloadAsItIs(int format, boolean notesAllSecrets) throws IOException {
        InMemoryCluster cluster = new InMemoryCluster(new ManualClock());
        Json.read(Files.readAllBytes(Path.of("../cli/src/test/resources/format-" + format + "/live.json")))
                .path("items")
                .valueStream()
                .filter(object -> Json.text(object, "kind").matches("Deployment|ConfigMap|Secret"))
                .forEach(object -> cluster.put((ObjectNode) object));
        ResourceKey key = new ResourceKey(Resources.DEPLOYMENTS, "shop", "web");
        GuardedWorkload web = new GuardedWorkload(cluster.find(key).orElseThrow());
        Map<String, String> configs = web.references().stream()
                .filter(config -> notesAllSecrets || config.resource().equals(Resources.CONFIG_MAPS))
                .collect(Collectors.toMap(
                        ConfigContent::name,
                        config -> ConfigContent.digest(cluster.find(config).orElseThrow())));

        var context = new Controller.Context(cluster, cluster, EventRecorder.NONE, new ManualClock());
        GuardNotes notes = new NotesStore(cluster, new ObjectWriter(context, "test"))
                .load(key)
                .notes();
        var guarding = (GuardNotes.Watching) Objects.requireNonNull(notes.guarding());
        assertThat(guarding.report().phase()).isEqualTo(GuardPhase.WATCHING);
        assertThat(guarding.watched().changesTemplateOf(guarding.good())).isTrue();
        assertThat(guarding.watched().change()).isEqualTo(GuardNotes.Setup.of(web, configs));
    }
}
