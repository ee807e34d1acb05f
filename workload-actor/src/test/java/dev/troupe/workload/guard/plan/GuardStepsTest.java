package dev.troupe.workload.guard.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.workload.guard.plan.GuardNotes.Guarding;
import dev.troupe.workload.guard.plan.GuardNotes.Hold;
import dev.troupe.workload.guard.plan.GuardNotes.Idle;
import dev.troupe.workload.guard.plan.GuardNotes.Recovering;
import dev.troupe.workload.guard.plan.GuardNotes.Report;
import dev.troupe.workload.guard.plan.GuardNotes.Setup;
import dev.troupe.workload.guard.plan.GuardNotes.UndoDecision;
import dev.troupe.workload.guard.plan.GuardNotes.Undoing;
import dev.troupe.workload.guard.plan.GuardNotes.Watched;
import dev.troupe.workload.guard.plan.GuardNotes.Watching;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** A guard goes on when a Secret leaves its setup, as all do that 0.4.0 has stored and that have not opted in. */
class GuardStepsTest {
    private static final Report REPORT = new Report(GuardPhase.WATCHING, "as before", 0);
    private static final Setup OLD = new Setup("old", "old", Map.of());
    private static final Setup NEW = new Setup("new", "new", Map.of());

    private static Setup withSecret(Setup setup, String digest) {
        return new Setup(setup.template(), setup.declared(), Map.of("secrets/app", digest));
    }

    private static Watched watched(Setup change) {
        return new Watched(change, change, 0, 0, false, true, 0);
    }

    private static Guarding notice(Guarding guard, Setup present) {
        return GuardSteps.notice(guard, present, _ -> false, Instant.ofEpochSecond(30));
    }

    @Test
    void aWatchGoesOn() {
        Guarding stored = new Watching(withSecret(OLD, "1"), watched(withSecret(NEW, "1")), REPORT, List.of());
        assertThat(notice(stored, NEW)).isEqualTo(new Watching(OLD, watched(NEW), REPORT, List.of()));
    }

    @Test
    void theWatchOfTheSecretAloneEnds() {
        Guarding stored = new Watching(withSecret(OLD, "1"), watched(withSecret(OLD, "2")), REPORT, List.of());
        Guarding next = notice(stored, OLD);
        assertThat(next).isInstanceOf(Idle.class);
        assertThat(next.report().message()).contains("Secret app", "stays, because it is exempt");
    }

    @Test
    void aRecoveryGoesOnAndKeepsItsHold() {
        UndoDecision decision = new UndoDecision(7, "pods crash", Map.of(), List.of());
        Undoing undo = new Undoing(OLD, watched(NEW), decision, Map.of(), REPORT, List.of());
        Hold hold = new Hold("", "applied");
        assertThat(notice(new Recovering(withSecret(OLD, "1"), undo, REPORT, hold, List.of()), OLD))
                .isEqualTo(new Recovering(OLD, undo, REPORT, hold, List.of()));
    }
}
