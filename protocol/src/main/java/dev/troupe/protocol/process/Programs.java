package dev.troupe.protocol.process;

import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Starts all programs of the host. They receive only the environment variables that they need: the environment of the
 * user who started Troupe may contain passwords and tokens, and many of these programs outlive their caller.
 */
public final class Programs {
    /** Where to find programs and a user's files, and how to format text and times. */
    private static final Set<String> USUAL = Set.of("PATH", "HOME", "USER", "LOGNAME", "TMPDIR", "TZ", "LANG");

    private static final String LOCALE = "LC_";

    /** Proxy and CA settings of Go programs such as containerd. */
    private static final Set<String> OUTSIDE = Set.of(
            "HTTP_PROXY",
            "HTTPS_PROXY",
            "NO_PROXY",
            "http_proxy",
            "https_proxy",
            "no_proxy",
            "SSL_CERT_FILE",
            "SSL_CERT_DIR");

    /** With these a user changes a node's JVM settings for one start. */
    private static final Set<String> JVM = Set.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS");

    private Programs() {}

    /** A program that works on this host only. */
    public static ProcessBuilder local(List<String> command) {
        return keeping(command, Programs::isUsual);
    }

    /** As {@link #local(List)}. */
    public static ProcessBuilder local(String... command) {
        return local(Arrays.asList(command));
    }

    /** A program that also downloads, as containerd does images. */
    public static ProcessBuilder fetching(List<String> command) {
        return keeping(command, name -> isUsual(name) || OUTSIDE.contains(name));
    }

    /** A JVM that runs Troupe, with the variables that its own child programs need. */
    public static ProcessBuilder node(List<String> command) {
        return keeping(command, name -> isUsual(name) || OUTSIDE.contains(name) || JVM.contains(name));
    }

    private static boolean isUsual(String name) {
        return USUAL.contains(name) || name.startsWith(LOCALE);
    }

    private static ProcessBuilder keeping(List<String> command, Predicate<String> kept) {
        ProcessBuilder builder = new ProcessBuilder(command);
        builder.environment().keySet().removeIf(name -> !kept.test(name));
        return builder;
    }
}
