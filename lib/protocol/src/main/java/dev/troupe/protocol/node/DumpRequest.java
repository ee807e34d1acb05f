package dev.troupe.protocol.node;

import dev.troupe.api.ApiException;
import dev.troupe.api.ResourceKey;
import dev.troupe.protocol.node.NodeAccess.StreamRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A request for a dump of a container's JVM. It is sent as a POST to {@code pods/exec} with the command {@code troupe-jvm} and no upgrade, so
 * it has the permissions, the admission and the audit of an exec.
 *
 * <p>The response has a JSON object in each line. One with {@code progress}, the bytes so far, comes each second. The last has {@code error},
 * or {@code bytes}: so many bytes of the dump follow it.
 *
 * @param container the name of the container, or empty to select the pod's only one
 * @param duration how long a flight recording runs; zero for the other kinds
 */
public record DumpRequest(ResourceKey pod, String container, Kind kind, Duration duration) {
    public static final Duration LONGEST_RECORDING = Duration.ofMinutes(10);
    private static final String COMMAND = "troupe-jvm";
    private static final Pattern ARGUMENTS = Pattern.compile("(threads|heap)|record ([1-9]\\d{0,5})");

    public enum Kind {
        THREADS,
        HEAP,
        RECORD
    }

    /**
     * Returns the request for a dump that a stream carries, or empty if the stream is not such a request.
     *
     * @throws ApiException 400 if its arguments are wrong
     */
    public static Optional<DumpRequest> in(StreamRequest stream) {
        if (!(stream instanceof StreamRequest.Exec exec)
                || !exec.command().getFirst().equals(COMMAND)) {
            return Optional.empty();
        }
        Matcher arguments = ARGUMENTS.matcher(
                String.join(" ", exec.command().subList(1, exec.command().size())));
        if (!arguments.matches()) {
            throw ApiException.badRequest(COMMAND + " takes \"threads\", \"heap\" or \"record SECONDS\"");
        }
        if (arguments.group(1) != null) {
            Kind kind = Kind.valueOf(arguments.group(1).toUpperCase(Locale.ROOT));
            return Optional.of(new DumpRequest(exec.pod(), exec.container(), kind, Duration.ZERO));
        }
        Duration duration = Duration.ofSeconds(Long.parseLong(arguments.group(2)));
        if (duration.compareTo(LONGEST_RECORDING) > 0) {
            throw ApiException.badRequest("a recording takes at most " + LONGEST_RECORDING.toMinutes() + " minutes");
        }
        return Optional.of(new DumpRequest(exec.pod(), exec.container(), Kind.RECORD, duration));
    }

    public StreamRequest.Exec asExec() {
        List<String> command = new ArrayList<>(List.of(COMMAND, kind.name().toLowerCase(Locale.ROOT)));
        if (kind == Kind.RECORD) {
            command.add(Long.toString(duration.toSeconds()));
        }
        return new StreamRequest.Exec(pod, container, command, false, true, false, false);
    }
}
