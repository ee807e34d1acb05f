package dev.troupe.workload.guard.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.api.Json;
import java.util.Map;
import org.junit.jupiter.api.Test;

class GuardNotesTest {
    @Test
    void keepsTheStoredNames() {
        var stored = Json.read("""
                {"watched": {"sick": true, "sound": true}, "sentence": {"evidence": "pods crash"}}""");
        var written = Json.toTree(Json.as(stored, GuardNotes.Guarding.class));
        assertThat(written.at("/watched/sick").asBoolean()).isTrue();
        assertThat(written.at("/watched/sound").asBoolean()).isTrue();
        assertThat(written.at("/sentence/evidence").asText()).isEqualTo("pods crash");
        assertThat(written.toString()).doesNotContainIgnoringCase("healthy", "decision");
    }

    /** Versions 0.3.0 and 0.4.0 have stored a second report. */
    @Test
    void readsARecoveryWithTwoReports() {
        var stored = Json.read("""
                {"undo": {"watched": {}, "sentence": {}}, "shown": {"message": "waits"}, "report": {"message": "done"}}""");
        GuardNotes.Guarding state = Json.as(stored, GuardNotes.Guarding.class);
        assertThat(state).isInstanceOf(GuardNotes.Recovering.class);
        assertThat(state.report().message()).isEqualTo("waits");
        assertThat(Json.toTree(state).at("/shown/message").asText()).isEqualTo("waits");
        assertThat(Json.toTree(state).has("report")).isFalse();
    }

    @Test
    void storesTheImagesOfATemplateAsABareMap() {
        var stored = Json.read("""
                {"images": {"hash": {"web:1": "web:1@sha256:a"}, "pinned": {}}}""");
        GuardNotes notes = Json.as(stored, GuardNotes.class);
        assertThat(notes.images())
                .containsEntry("hash", new RunningImages(Map.of("web:1", "web:1@sha256:a")))
                .containsEntry("pinned", RunningImages.NONE);
        assertThat(Json.toTree(notes).path("images")).isEqualTo(stored.path("images"));
        assertThat(Json.as(Json.object(), GuardNotes.class).images()).isEmpty();
    }
}
