package dev.troupe.api.cron;

/** The text is no schedule. The message is that of Kubernetes. */
public final class CronSyntaxException extends Exception {
    private static final long serialVersionUID = 1L;

    CronSyntaxException(String message) {
        super(message);
    }

    /** The error for users. */
    public String text() {
        return String.valueOf(getMessage());
    }
}
