package dev.troupe.protocol.history;

/**
 * The result of a verification.
 *
 * @param revision the last verified row
 * @param liveRevision the revision at which the result was compared with the node's own view
 * @param rows the number of replayed rows about objects
 * @param objects the number of compared live objects
 * @param differences the number of differences
 */
public record VerificationResult(long revision, long liveRevision, long rows, long objects, long differences) {}
