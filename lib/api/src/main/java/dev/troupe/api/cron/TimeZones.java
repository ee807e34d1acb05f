package dev.troupe.api.cron;

import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The names of the time zone database. */
public final class TimeZones {
    /** Those that the JDK leaves out. */
    private static final Map<String, ZoneId> OMITTED = Map.of(
            "EST", ZoneOffset.ofHours(-5),
            "MST", ZoneOffset.ofHours(-7),
            "HST", ZoneOffset.ofHours(-10),
            "ROC", ZoneId.of("Asia/Taipei"),
            "GMT+0", ZoneOffset.UTC,
            "GMT-0", ZoneOffset.UTC,
            "Factory", ZoneOffset.UTC);

    private static final Set<String> KNOWN = Set.copyOf(ZoneId.getAvailableZoneIds());

    private TimeZones() {}

    /** The zone with this name. Offsets such as {@code +02:00} are no names. */
    public static Optional<ZoneId> find(String name) {
        return KNOWN.contains(name) ? Optional.of(ZoneId.of(name)) : Optional.ofNullable(OMITTED.get(name));
    }
}
