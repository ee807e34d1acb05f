package dev.troupe.host.process;

/** The user of this process. */
public final class ThisUser {
    private ThisUser() {}

    public static boolean isRoot() {
        return "root".equals(System.getProperty("user.name"));
    }
}
