package dev.troupe.node.plan.config;

/** A container cannot be configured as its pod specifies; shown as CreateContainerConfigError with this message. */
public final class ConfigFailure extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public ConfigFailure(String message) {
        super(message, null, false, false);
    }

    public String text() {
        String message = getMessage();
        return message == null ? "" : message;
    }
}
