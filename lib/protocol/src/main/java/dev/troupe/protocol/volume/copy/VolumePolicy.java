package dev.troupe.protocol.volume.copy;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** What the annotations of a claim and of its StorageClass ask for. Those of the claim come first. */
public record VolumePolicy(Map<String, String> ofClaim, Map<String, String> ofClass) {
    /** As {@code every=1h,keep=24}, or {@code off}. */
    public static final String SNAPSHOTS = "local.troupe.dev/snapshots";

    /** An interval, or {@code off}. */
    public static final String STANDBY = "local.troupe.dev/standby";

    /** An interval, or {@code off}. */
    public static final String BACKUP = "local.troupe.dev/backup";

    /** {@code true} or {@code false}. */
    public static final String MOVE_ON_DRAIN = "local.troupe.dev/move-on-drain";

    /** {@code automatic}, only on a class. */
    public static final String PROMOTE = "local.troupe.dev/promote";

    private static final String OFF = "off";
    private static final Duration MIN_STANDBY = Duration.ofSeconds(10);
    private static final Duration MIN_INTERVAL = Duration.ofMinutes(1);
    private static final Pattern INTERVAL = Pattern.compile("(\\d{1,4})([smhd])");
    private static final Pattern SCHEDULE = Pattern.compile("every=(\\w+), ?keep=([1-9]\\d{0,2})");

    /** @param keep how many ready snapshots stay */
    public record Schedule(Duration every, int keep) {}

    public Optional<Schedule> snapshots() {
        Matcher parts = SCHEDULE.matcher(value(SNAPSHOTS));
        return parts.matches()
                ? interval(parts.group(1), MIN_INTERVAL)
                        .map(every -> new Schedule(every, Integer.parseInt(parts.group(2))))
                : Optional.empty();
    }

    public Optional<Duration> standby() {
        return interval(value(STANDBY), MIN_STANDBY);
    }

    public Optional<Duration> backup() {
        return interval(value(BACKUP), MIN_INTERVAL);
    }

    public boolean movesOnDrain() {
        return value(MOVE_ON_DRAIN).equals("true");
    }

    public boolean promotesAutomatically() {
        return "automatic".equals(ofClass.get(PROMOTE));
    }

    /** @param isDefault if false, only volumes that are copied often want the pool without an annotation */
    public boolean wantsPool(boolean isDefault) {
        return value(VolumeHome.POOL).isEmpty()
                ? isDefault || snapshots().isPresent() || standby().isPresent()
                : value(VolumeHome.POOL).equalsIgnoreCase("true");
    }

    /** What the class alone asks for. It stands in for a malformed annotation of a claim that has no copies yet. */
    public VolumePolicy inherited() {
        return new VolumePolicy(Map.of(), ofClass);
    }

    public boolean isStated(String key) {
        return ofClaim.containsKey(key) || ofClass.containsKey(key);
    }

    /** Whether an annotation asks for copies, even in words that are not understood. */
    public boolean asksFor(String key) {
        return isStated(key) && !value(key).equals(OFF);
    }

    /** Whether an annotation has a value that is not understood. That is no order to delete copies. */
    public boolean isMalformed(String key) {
        boolean isUnderstood = switch (key) {
            case SNAPSHOTS -> snapshots().isPresent();
            case STANDBY -> standby().isPresent();
            case BACKUP -> backup().isPresent();
            default -> true;
        };
        return !isUnderstood && asksFor(key);
    }

    /** A sentence for each annotation that is not understood. */
    public List<String> problems() {
        List<String> problems = new ArrayList<>();
        for (String key : List.of(SNAPSHOTS, STANDBY, BACKUP)) {
            if (isMalformed(key)) {
                String form = switch (key) {
                    case SNAPSHOTS -> "like \"every=1h,keep=24\", with at least 1m and at most 999";
                    case STANDBY -> "an interval of at least 10s";
                    default -> "an interval of at least 1m, like \"24h\"";
                };
                problems.add("the annotation " + key + " is ignored: it must be \"off\" or " + form);
            }
        }
        return problems;
    }

    public String value(String key) {
        return ofClaim.getOrDefault(key, ofClass.getOrDefault(key, "")).strip();
    }

    private static Optional<Duration> interval(String text, Duration min) {
        Matcher parts = INTERVAL.matcher(text);
        if (!parts.matches()) {
            return Optional.empty();
        }
        long count = Long.parseLong(parts.group(1));
        Duration time = switch (parts.group(2)) {
            case "s" -> Duration.ofSeconds(count);
            case "m" -> Duration.ofMinutes(count);
            case "h" -> Duration.ofHours(count);
            default -> Duration.ofDays(count);
        };
        return Optional.of(time).filter(_ -> time.compareTo(min) >= 0);
    }
}
