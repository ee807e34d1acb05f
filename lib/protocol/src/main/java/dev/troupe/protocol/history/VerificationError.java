package dev.troupe.protocol.history;

/**
 * An inconsistency in the journal: a row that does not follow from the rows before it, or that differs from what this
 * node serves. It is also a line of {@code /troupe/verify}.
 *
 * @param object the path of the object, {@code pods/default/web}; {@code journal} for the whole journal
 * @param revision the revision of the row
 * @param what describes the error, without the values of fields
 */
public record VerificationError(String object, long revision, String what) {}
