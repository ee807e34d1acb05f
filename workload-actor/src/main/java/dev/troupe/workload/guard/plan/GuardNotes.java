package dev.troupe.workload.guard.plan;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import dev.troupe.protocol.object.UserInfo;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * What the guard must remember across failovers about one workload or namespace. It is stored as JSON (ADR 112).
 *
 * @param running the digests of the ConfigMaps and Secrets with which the pods were last restarted
 * @param guarding null without a guard, and for a namespace
 */
@JsonIgnoreProperties(ignoreUnknown = true)
public record GuardNotes(
        String uid,
        @Nullable Author author,
        Map<String, String> running,
        @Nullable Guarding guarding) {
    public static GuardNotes none(String uid) {
        return new GuardNotes(uid, null, Map.of(), null);
    }

    /**
     * Who gave the object's annotation its value.
     *
     * @param user null if the history does not tell
     */
    @JsonIgnoreProperties(ignoreUnknown = true)
    public record Author(String value, @Nullable UserInfo user) {}

    /**
     * What pods start with.
     *
     * @param template its hash
     * @param declared its hash without the annotation of restarts
     * @param configs digests by {@link ConfigContent#name}
     */
    @JsonIgnoreProperties(ignoreUnknown = true)
    public record Setup(String template, String declared, Map<String, String> configs) {
        public static Setup of(GuardedWorkload workload, Map<String, String> configs) {
            return new Setup(workload.templateHash(), workload.declaredHash(), configs);
        }

        /** This setup with what has been edited between two others. */
        public Setup withEdits(Setup before, Setup after) {
            Map<String, String> edited = new TreeMap<>(configs);
            edited.replaceAll((name, digest) -> Objects.equals(before.configs.get(name), after.configs.get(name))
                    ? digest
                    : after.configs.getOrDefault(name, digest));
            return new Setup(template, declared, edited);
        }

        /** What identifies the change from an earlier setup, if a tool applies it again. */
        List<String> partsSince(Setup earlier) {
            List<String> parts = new ArrayList<>();
            new TreeMap<>(configs).forEach((name, digest) -> {
                if (!digest.equals(earlier.configs.get(name))) {
                    parts.add(name + '=' + digest);
                }
            });
            if (!declared.equals(earlier.declared)) {
                parts.add(declared);
            }
            return parts.isEmpty() ? List.of(template) : parts;
        }
    }

    /**
     * A change that is being watched.
     *
     * @param change what an undo takes back
     * @param seen the same with later edits of ConfigMaps and Secrets, which an undo keeps
     * @param since in milliseconds of the epoch
     * @param edited when the first of the later edits came, likewise
     * @param sick the old pods were in trouble when it began
     * @param sound it has been rolled out for some seconds, and nothing speaks against it so far
     * @param oldErrorPercent the highest share of failed requests that the old pods have had
     */
    @JsonIgnoreProperties(ignoreUnknown = true)
    public record Watched(
            Setup change, Setup seen, long since, long edited, boolean sick, boolean sound, int oldErrorPercent) {
        Watched with(Setup otherChange, Setup otherSeen, long otherEdited) {
            return new Watched(otherChange, otherSeen, since, otherEdited, sick, sound, oldErrorPercent);
        }
    }

    /**
     * An undo that is decided and not complete.
     *
     * @param revision of the state that was judged
     * @param pods the uids of failing pods by name
     */
    @JsonIgnoreProperties(ignoreUnknown = true)
    public record Sentence(long revision, String evidence, Map<String, String> pods) {}

    /**
     * What the condition {@code Guarded} shows.
     *
     * @param at in milliseconds of the epoch
     */
    @JsonIgnoreProperties(ignoreUnknown = true)
    public record Report(GuardPhase phase, String message, long at) {}

    /**
     * Makes clients fail that wait for an undone rollout.
     *
     * @param release the name of the Secret of a Helm release that was waiting; empty for none
     * @param applied the digest of what {@code kubectl apply} had last applied
     */
    @JsonIgnoreProperties(ignoreUnknown = true)
    public record Hold(String release, String applied) {}

    /**
     * @param good the setup to which an undo returns
     * @param undone the parts of the latest undone changes
     */
    @JsonIgnoreProperties(ignoreUnknown = true)
    public record Guarding(
            Setup good,
            @Nullable Watched watched,
            @Nullable Sentence sentence,
            Report report,
            @Nullable Hold hold,
            List<List<String>> undone) {
        Guarding with(Watched other) {
            return new Guarding(good, other, sentence, report, hold, undone);
        }

        public Guarding with(@Nullable Sentence other) {
            return new Guarding(good, watched, other, report, hold, undone);
        }

        public Guarding released() {
            return new Guarding(good, watched, sentence, report, null, undone);
        }

        Guarding atRest(Setup accepted, Report last) {
            return new Guarding(accepted, null, null, last, null, undone);
        }

        /** Whether a change of the template is being watched. */
        public boolean watchesTemplate() {
            return watched != null && !watched.change().template().equals(good.template());
        }
    }

    public GuardNotes by(@Nullable Author other) {
        return new GuardNotes(uid, other, running, guarding);
    }

    public GuardNotes with(Map<String, String> digests, @Nullable Guarding other) {
        return new GuardNotes(uid, author, digests, other);
    }
}
