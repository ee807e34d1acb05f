package dev.troupe.service.bgp.plan;

/**
 * How a node's session with a router is doing.
 *
 * @param message the details, for humans; it contains no times or counters, so that it rarely changes
 */
public record SessionState(Reason reason, String message) {

    /** The reasons in conditions and metrics. */
    public enum Reason {
        ESTABLISHED("Established"),
        CONNECTING("Connecting"),
        PEER_UNREACHABLE("PeerUnreachable"),
        WRONG_AS("WrongAS"),
        SESSION_REFUSED("SessionRefused"),
        FAMILY_MISSING("FamilyMissing"),
        INVALID_PASSWORD("InvalidPassword"),
        DUPLICATE_PEER("DuplicatePeer"),
        PORT_IN_USE("PortInUse"),
        BIRD_MISSING("BirdMissing"),
        BIRD_FAILED("BirdFailed");

        private final String apiName;

        Reason(String apiName) {
            this.apiName = apiName;
        }

        public String apiName() {
            return apiName;
        }
    }

    public boolean works() {
        return reason == Reason.ESTABLISHED;
    }

    /**
     * The state to report when this one follows another. A session that fails passes through several errors in each
     * attempt: a router that has refused the AS then resets connections for a while. The first cause stays until
     * another kind of cause is known, so that the condition is not written again and again.
     */
    public SessionState after(SessionState before) {
        boolean vague = reason == Reason.CONNECTING || reason == Reason.PEER_UNREACHABLE;
        return switch (before.reason) {
            case WRONG_AS, SESSION_REFUSED, PEER_UNREACHABLE -> vague || reason == before.reason ? before : this;
            default -> this;
        };
    }
}
