package dev.troupe.ingresscertificates.plan;

/**
 * How a certificate is doing, as its condition and its events say it.
 *
 * @param failing whether somebody has to look at it
 */
public record State(String reason, String message, boolean failing) {
    private static final String ISSUED = "Issued";

    static State issued(Issued present) {
        return new State(ISSUED, "issued by " + present.issuer() + ", valid until " + present.notAfter(), false);
    }

    public static State pending(String message) {
        return new State("Pending", message, false);
    }

    public static State failed(String reason, String message) {
        return new State(reason, message, true);
    }

    public boolean isReady() {
        return reason.equals(ISSUED);
    }
}
