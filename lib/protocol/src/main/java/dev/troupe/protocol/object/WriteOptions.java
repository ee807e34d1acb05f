package dev.troupe.protocol.object;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.troupe.api.FieldValidation;
import dev.troupe.protocol.journal.Cause;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * Options of every write.
 *
 * @param caller the user who sends the request
 * @param dryRun whether to decide and answer, but persist nothing
 * @param fieldManager the manager for managedFields
 * @param force whether server-side apply takes over fields of other managers
 * @param fieldValidation how to handle unknown fields in the result of a patch
 * @param deadline the time after which the entity refuses the request
 * @param noCreation why server-side apply must not create a missing object; null if it may
 * @param admission what webhooks and policies have decided; null if none was asked
 * @param renewal the object before the write, if a webhook had to convert it to the version in which it is stored now
 * @param origin the API request behind the write; null if it is not known, and for most writes of Troupe's own parts
 * @param alias the API group of the request if the kind is stored in another one, as with Events; else null
 * @param version the version of a custom kind that the request names, and that its trees have; null for built-in kinds, and
 *     for Troupe's own parts, which use the storage version
 * @param decided marks a write that brings a finished result, which its entity only has to store; null for other writes
 */
public record WriteOptions(
        UserInfo caller,
        boolean dryRun,
        String fieldManager,
        boolean force,
        FieldValidation fieldValidation,
        Instant deadline,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String noCreation,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Admission admission,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Renewal renewal,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable RequestOrigin origin,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String alias,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String version,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Decided decided) {

    /** Options of a request before its admission. */
    public WriteOptions(
            UserInfo caller,
            boolean dryRun,
            String fieldManager,
            boolean force,
            FieldValidation fieldValidation,
            Instant deadline) {
        this(caller, dryRun, fieldManager, force, fieldValidation, deadline, null, null, null, null, null, null, null);
    }

    /**
     * How long Troupe's own components wait for a write. They retry: if the entity was on a node that failed, the next
     * attempt finds it elsewhere.
     */
    private static final long INTERNAL_TIMEOUT_SECONDS = 5;

    /** Returns the same options for another caller. */
    public WriteOptions by(UserInfo other) {
        return new WriteOptions(
                other,
                dryRun,
                fieldManager,
                force,
                fieldValidation,
                deadline,
                noCreation,
                admission,
                renewal,
                origin,
                alias,
                version,
                decided);
    }

    /** Returns the same options for a write that this request causes. */
    public WriteOptions causedBy(@Nullable RequestOrigin request) {
        return request == null
                ? this
                : new WriteOptions(
                        caller,
                        dryRun,
                        fieldManager,
                        force,
                        fieldValidation,
                        deadline,
                        noCreation,
                        admission,
                        renewal,
                        request,
                        alias,
                        version,
                        decided);
    }

    /** Returns the same options for a write whose row records this cause. */
    public WriteOptions because(@Nullable Cause cause) {
        return cause == null
                ? this
                : causedBy(new RequestOrigin(RequestOrigin.idOf(this), RequestOrigin.traceOf(this), cause));
    }

    /** Returns the same options for a request through another API group than the kind's own. */
    public WriteOptions through(String group) {
        return new WriteOptions(
                caller,
                dryRun,
                fieldManager,
                force,
                fieldValidation,
                deadline,
                noCreation,
                admission,
                renewal,
                origin,
                group,
                version,
                decided);
    }

    /** Returns the same options for a request in a version of a custom kind. */
    public WriteOptions inVersion(String name) {
        return new WriteOptions(
                caller,
                dryRun,
                fieldManager,
                force,
                fieldValidation,
                deadline,
                noCreation,
                admission,
                renewal,
                origin,
                alias,
                name,
                decided);
    }

    /** Returns the same options for a write that brings the result of a request. */
    public WriteOptions asResultOf(Decided request) {
        return new WriteOptions(
                caller,
                dryRun,
                fieldManager,
                force,
                fieldValidation,
                deadline,
                noCreation,
                admission,
                renewal,
                origin,
                alias,
                version,
                request);
    }

    /** Creates the options for a part of Troupe that has all rights, and is also the field manager. */
    public static WriteOptions internal(String part, Instant now) {
        return internal(UserInfo.system(part), part, now);
    }

    /** Creates the options for one of Troupe's own components, whose role decides what it may write. */
    public static WriteOptions internal(UserInfo caller, String fieldManager, Instant now) {
        return new WriteOptions(
                caller, false, fieldManager, false, FieldValidation.IGNORE, now.plusSeconds(INTERNAL_TIMEOUT_SECONDS));
    }

    /** Returns the same options for a request that decides and answers, but persists nothing. */
    public WriteOptions asDryRun() {
        return new WriteOptions(
                caller,
                true,
                fieldManager,
                force,
                fieldValidation,
                deadline,
                noCreation,
                admission,
                renewal,
                origin,
                alias,
                version,
                decided);
    }

    /** Returns the same options with an earlier deadline, if {@code other} is earlier. */
    public WriteOptions until(Instant other) {
        return other.isBefore(deadline)
                ? new WriteOptions(
                        caller,
                        dryRun,
                        fieldManager,
                        force,
                        fieldValidation,
                        other,
                        noCreation,
                        admission,
                        renewal,
                        origin,
                        alias,
                        version,
                        decided)
                : this;
    }

    /** Returns the same options after webhooks and policies have decided, which took {@code elapsed} of the time. */
    public WriteOptions admitted(@Nullable Admission verdict, Duration elapsed) {
        return new WriteOptions(
                caller,
                dryRun,
                fieldManager,
                force,
                fieldValidation,
                deadline.plus(elapsed),
                noCreation,
                verdict,
                renewal,
                origin,
                alias,
                version,
                decided);
    }

    /** Returns the same options after a webhook has converted the object, which took {@code elapsed} of the time. */
    public WriteOptions renewed(@Nullable Renewal converted, Duration elapsed) {
        return new WriteOptions(
                caller,
                dryRun,
                fieldManager,
                force,
                fieldValidation,
                deadline.plus(elapsed),
                noCreation,
                admission,
                converted,
                origin,
                alias,
                version,
                decided);
    }

    /** Returns the same options for a server-side apply that may only change a present object. */
    public WriteOptions withoutCreation(String why) {
        return new WriteOptions(
                caller,
                dryRun,
                fieldManager,
                force,
                fieldValidation,
                deadline,
                why,
                admission,
                renewal,
                origin,
                alias,
                version,
                decided);
    }
}
