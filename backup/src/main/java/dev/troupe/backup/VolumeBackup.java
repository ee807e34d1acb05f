package dev.troupe.backup;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.Json;
import dev.troupe.protocol.volume.copy.VolumeCopy;
import dev.troupe.protocol.volume.copy.VolumeForm;
import dev.troupe.protocol.volume.copy.Words;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * One backup of a volume, which is a snapshot of restic.
 *
 * @param snapshot restic's id
 * @param time the moment that it shows
 * @param claim as {@code NAMESPACE/NAME}
 * @param run names the file that confirms it
 * @param isComplete whether that file exists
 */
public record VolumeBackup(
        String snapshot,
        Instant time,
        String volume,
        String claim,
        VolumeForm form,
        long sizeBytes,
        String run,
        boolean isComplete) {
    private static final int ID_DIGITS = 8;

    static String tags(VolumeCopy copy, long sizeBytes, String run) {
        return "volume=%s,claim=%s,form=%s,size=%s,run=%s"
                .formatted(copy.volume(), copy.claim(), Words.of(copy.form()), sizeBytes, run);
    }

    /** Empty for a snapshot that Troupe has not made. */
    static Optional<VolumeBackup> of(JsonNode snapshot, Set<String> completeRuns) {
        Map<String, String> tags = new HashMap<>();
        for (String tag : Json.texts(snapshot.path("tags"))) {
            String[] pair = tag.split("=", 2);
            tags.put(pair[0], pair.length < 2 ? "" : pair[1]);
        }
        String run = tags.getOrDefault("run", "");
        String size = tags.getOrDefault("size", "");
        return Words.read(VolumeForm.class, tags.getOrDefault("form", ""))
                .filter(_ -> run.matches("[0-9a-f-]+") && size.matches("\\d{1,18}"))
                .map(form -> new VolumeBackup(
                        Json.text(snapshot, "id"),
                        OffsetDateTime.parse(Json.text(snapshot, "time")).toInstant(),
                        tags.getOrDefault("volume", ""),
                        tags.getOrDefault("claim", ""),
                        form,
                        Long.parseLong(size),
                        run,
                        completeRuns.contains(run)));
    }

    /**
     * Those that no state from a time on needs. Of each volume, the last complete backup before that time stays.
     *
     * @param all sorted by time
     */
    static List<VolumeBackup> expired(List<VolumeBackup> all, Instant from) {
        Map<String, Instant> oldestNeeded = new HashMap<>();
        all.stream()
                .filter(backup -> backup.isComplete && !backup.time.isAfter(from))
                .forEach(backup -> oldestNeeded.put(backup.volume, backup.time));
        return all.stream()
                .filter(backup -> backup.time.isBefore(oldestNeeded.getOrDefault(backup.volume, Instant.MIN)))
                .toList();
    }

    /** The short id that users see, as restic shows it. */
    public String id() {
        return snapshot.substring(0, ID_DIGITS);
    }

    /** @param wanted a short or full id, or {@code latest}, which all match */
    public boolean matches(String wanted) {
        return wanted.equals("latest") || wanted.equals(id()) || wanted.equals(snapshot);
    }
}
