package dev.troupe.storage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.host.file.FileTrees;
import dev.troupe.host.process.Subprocess;
import dev.troupe.protocol.volume.copy.VolumeCopy;
import dev.troupe.protocol.volume.copy.VolumeCopy.Phase;
import dev.troupe.protocol.volume.copy.VolumeCopy.Purpose;
import dev.troupe.protocol.volume.copy.VolumeForm;
import dev.troupe.storage.copies.plan.CopyRefusal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A standby copy follows the files that Troupe gives its volume, but not those that somebody puts there. */
class ITReplacedVolumes {
    private static final String OF_VOLUME = "'source': {'nodeName': 'n1', 'volumeName': 'pv'}";
    private static final String STANDBY = "{'intervalSeconds': 10, " + OF_VOLUME + "}";

    @TempDir
    Path directory;

    @SuppressWarnings("NullAway.Init") // each test makes its own
    private CopyingNodes nodes;

    @AfterEach
    void release() throws IOException {
        nodes.close();
    }

    private void start(VolumeForm form, boolean isPooled) {
        nodes = new CopyingNodes(directory, form, isPooled);
        nodes.mount("n1", "a");
        nodes.unmount("n1", "a");
        nodes.order("standby", Purpose.STANDBY, "n2", STANDBY);
        assertIsUpdated("standby");
    }

    private void assertIsUpdated(String standby) {
        VolumeCopy copy = nodes.attempt(standby);
        assertThat(copy.message()).isEmpty();
        assertThat(copy.contentTime()).contains(nodes.clock.instant());
    }

    @ParameterizedTest
    @CsvSource({"FILE_SYSTEM,false,false", "FILE_SYSTEM,true,false", "DIRECTORY,false,false", "BLOCK,false,true"})
    void filesThatArePutBackDoNotOverwriteIt(VolumeForm form, boolean isPooled, boolean losesRecords)
            throws IOException {
        start(form, isPooled);
        Path content = nodes.on("n1").volumes().contents().require("pv", form);
        Path saved = content.resolveSibling("saved");
        Subprocess.output("cp", "-a", content.toString(), saved.toString());
        assertIsUpdated("standby");
        VolumeCopy newest = nodes.copy("standby");

        nodes.clock.advance(Duration.ofSeconds(1));
        FileTrees.delete(content);
        Files.move(saved, content);
        if (losesRecords) {
            FileTrees.delete(new LocalVolumeFiles(directory.resolve("n1")).policies());
        }
        nodes.restart("n1", 0);
        nodes.mount("n1", "b");

        assertThat(nodes.attempt("standby").message()).contains(CopyRefusal.REPLACED_BY_HAND);
        assertThat(nodes.attempt("standby").contentTime()).isEqualTo(newest.contentTime());
        nodes.cluster.delete(VolumeCopy.key("standby"));
        assertThat(nodes.orphans("n2")).containsExactly("standby");
        nodes.order("next", Purpose.STANDBY, "n2", STANDBY);
        assertIsUpdated("next");
    }

    @ParameterizedTest
    @CsvSource({"FILE_SYSTEM", "DIRECTORY"})
    void itFollowsARevertAndAMove(VolumeForm form) {
        start(form, false);
        nodes.order("snapshot", Purpose.SNAPSHOT, "n1", "{" + OF_VOLUME + "}");
        nodes.closeVolume();
        nodes.order(
                "revert",
                Purpose.REVERT,
                "n1",
                "{'install': 'AsItIs', 'source': {'nodeName': 'n1', 'copyName': 'snapshot'}}");
        nodes.awaitPhase("revert", Phase.INSTALLED);
        nodes.openVolumeOn("n1");
        assertIsUpdated("standby");

        nodes.closeVolume();
        nodes.order("move", Purpose.MOVE, "n2", "{'install': 'Latest', " + OF_VOLUME + "}");
        nodes.awaitPhase("move", Phase.INSTALLED);
        nodes.openVolumeOn("n2");
        nodes.change("move", "{'discard': true}");
        nodes.change("standby", "{'source': {'nodeName': 'n2', 'volumeName': 'pv'}}");
        assertIsUpdated("standby");
    }

    @ParameterizedTest
    @CsvSource({"FILE_SYSTEM", "BLOCK"})
    void itFollowsAVolumeIntoThePool(VolumeForm form) throws IOException {
        start(form, false);
        nodes.clock.advance(Duration.ofSeconds(1));
        nodes.cluster.edit(
                CopyingNodes.VOLUME,
                tree -> tree.withObject("/metadata/annotations").put("local.troupe.dev/pool", "true"));
        nodes.mount("n1", "b");
        assertThat(nodes.on("n1").volumes().contents().isPooled("pv")).isTrue();
        assertIsUpdated("standby");
    }
}
