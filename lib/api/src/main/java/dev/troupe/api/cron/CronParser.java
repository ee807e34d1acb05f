package dev.troupe.api.cron;

import dev.troupe.api.Failures;
import dev.troupe.api.GoDuration;
import java.time.Duration;
import java.time.ZoneId;
import java.util.Arrays;
import java.util.List;

/** Parses schedules; its errors have the texts of Kubernetes. */
final class CronParser {
    private static final String EVERY = "@every ";
    private static final int FIELDS = 5;
    private final ZoneId zone;

    CronParser(ZoneId zone) {
        this.zone = zone;
    }

    CronSchedule parse(String text) throws CronSyntaxException {
        if (text.isEmpty()) {
            throw new CronSyntaxException("empty spec string");
        }
        if (text.startsWith("@")) {
            return named(text);
        }
        String stripped = text.strip();
        List<String> fields = stripped.isEmpty() ? List.of() : Arrays.asList(stripped.split("\\s+"));
        if (fields.size() != FIELDS) {
            throw new CronSyntaxException("expected exactly " + FIELDS + " fields, found " + fields.size() + ": ["
                    + String.join(" ", fields) + "]");
        }
        CronField.Values minutes = CronField.MINUTE.parse(fields.get(0));
        CronField.Values hours = CronField.HOUR.parse(fields.get(1));
        boolean rhythm = hasStar(fields.get(0))
                || hasStar(fields.get(1))
                || hours.bits() == CronField.HOUR.all().bits();
        return new CalendarSchedule(
                minutes,
                hours,
                CronField.DAY_OF_MONTH.parse(fields.get(2)),
                CronField.MONTH.parse(fields.get(3)),
                CronField.DAY_OF_WEEK.parse(fields.get(4)),
                !rhythm,
                zone);
    }

    private static boolean hasStar(String field) {
        return field.contains("*") || field.contains("?");
    }

    private CronSchedule named(String name) throws CronSyntaxException {
        return switch (name) {
            case "@yearly", "@annually" -> parse("0 0 1 1 *");
            case "@monthly" -> parse("0 0 1 * *");
            case "@weekly" -> parse("0 0 * * 0");
            case "@daily", "@midnight" -> parse("0 0 * * *");
            case "@hourly" -> parse("0 * * * *");
            default -> {
                if (!name.startsWith(EVERY)) {
                    throw new CronSyntaxException("unrecognized descriptor: " + name);
                }
                yield IntervalSchedule.of(duration(name));
            }
        };
    }

    private static Duration duration(String name) throws CronSyntaxException {
        try {
            return GoDuration.parse(name.substring(EVERY.length()));
        } catch (IllegalArgumentException invalid) {
            throw new CronSyntaxException("failed to parse duration " + name + ": " + Failures.text(invalid));
        }
    }
}
