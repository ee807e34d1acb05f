package dev.troupe.backup;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.Json;
import dev.troupe.protocol.volume.copy.ApiEnumNames;
import dev.troupe.protocol.volume.copy.VolumeCopy;
import dev.troupe.protocol.volume.copy.VolumeForm;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One backup of a volume, which is a snapshot of restic.
 *
 * @param snapshot restic's id
 * @param time the moment that it shows
 * @param claim as {@code NAMESPACE/NAME}
 * @param group is shared by the {@code groupSize} volumes that were copied at this time; empty for a volume that was copied alone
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
        String group,
        int groupSize,
        String run,
        boolean isComplete) {
    public static final String LATEST = "latest";

    private static final int ID_DIGITS = 8;

    static String tags(VolumeCopy copy, long sizeBytes, String run) {
        return tags(copy.volume(), copy.claim(), copy.form(), sizeBytes, run)
                + groupTags(copy.groupName(), copy.groupSize());
    }

    /** The tags for a copy of this backup. */
    String tags(String newRun) {
        return tags(volume, claim, form, sizeBytes, newRun) + groupTags(group, groupSize);
    }

    private static String tags(String volume, String claim, VolumeForm form, long sizeBytes, String run) {
        return "volume=%s,claim=%s,form=%s,size=%s,run=%s"
                .formatted(volume, claim, ApiEnumNames.of(form), sizeBytes, run);
    }

    private static String groupTags(String group, int size) {
        return group.isEmpty() ? "" : ",unit=" + group.replace(',', '+') + ",unit-size=" + size;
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
        String groupSize = tags.getOrDefault("unit-size", "1");
        return ApiEnumNames.read(VolumeForm.class, tags.getOrDefault("form", ""))
                .filter(_ -> run.matches("[0-9a-f-]+") && size.matches("\\d{1,18}") && groupSize.matches("\\d{1,9}"))
                .map(form -> new VolumeBackup(
                        Json.text(snapshot, "id"),
                        OffsetDateTime.parse(Json.text(snapshot, "time")).toInstant(),
                        tags.getOrDefault("volume", ""),
                        tags.getOrDefault("claim", ""),
                        form,
                        Long.parseLong(size),
                        tags.getOrDefault("unit", ""),
                        Integer.parseInt(groupSize),
                        run,
                        completeRuns.contains(run)));
    }

    /**
     * For each volume's name, its newest backup whose whole group is complete.
     *
     * @param all sorted by time
     */
    public static Map<String, VolumeBackup> latest(List<VolumeBackup> all) {
        List<VolumeBackup> complete =
                all.stream().filter(VolumeBackup::isComplete).toList();
        Map<String, Set<String>> members = new HashMap<>();
        complete.forEach(backup ->
                members.computeIfAbsent(backup.round(), _ -> new HashSet<>()).add(backup.volume));
        return complete.stream()
                .filter(backup -> members.getOrDefault(backup.round(), Set.of()).size() >= backup.groupSize)
                .collect(Collectors.toMap(VolumeBackup::volume, backup -> backup, (_, newer) -> newer, TreeMap::new));
    }

    /** The backup for one copy of a group, among complete ones. An id stands for all that were made together with its backup. */
    static Optional<VolumeBackup> choose(List<VolumeBackup> all, List<VolumeCopy> group, VolumeCopy copy) {
        String id = Stream.concat(Stream.of(copy), group.stream())
                .map(VolumeCopy::sourceBackup)
                .filter(wanted -> !wanted.equals(LATEST))
                .findFirst()
                .orElse(LATEST);
        Optional<VolumeBackup> latest = Optional.ofNullable(latest(all).get(copy.volume()));
        if (id.equals(LATEST)) {
            return latest;
        }
        return all.stream()
                .filter(named -> named.hasId(id)
                        && group.stream().map(VolumeCopy::volume).anyMatch(named.volume::equals))
                .findFirst()
                .flatMap(named -> named.group.isEmpty() && !named.volume.equals(copy.volume())
                        ? latest
                        : at(all, copy.volume(), named.time));
    }

    static Optional<VolumeBackup> at(List<VolumeBackup> all, String volume, Instant time) {
        return all.stream()
                .filter(backup -> backup.volume.equals(volume) && backup.time.equals(time))
                .findFirst();
    }

    /** Equal for the backups that were made together. */
    private String round() {
        return (group.isEmpty() ? volume : group) + '@' + time;
    }

    /**
     * Those that no state from a time on needs. Of each volume, the last complete backup before that time stays, and so does
     * its last complete group.
     *
     * @param all sorted by time
     */
    static List<VolumeBackup> expired(List<VolumeBackup> all, Instant from) {
        List<VolumeBackup> old =
                all.stream().filter(backup -> !backup.time.isAfter(from)).toList();
        Set<String> needed =
                latest(old).values().stream().map(VolumeBackup::round).collect(Collectors.toSet());
        Map<String, Instant> oldestNeeded = new HashMap<>();
        old.stream().filter(VolumeBackup::isComplete).forEach(backup -> oldestNeeded.put(backup.volume, backup.time));
        return all.stream()
                .filter(backup -> backup.time.isBefore(oldestNeeded.getOrDefault(backup.volume, Instant.MIN)))
                .filter(backup -> !needed.contains(backup.round()))
                .toList();
    }

    /** The short id that users see, as restic shows it. */
    public String id() {
        return snapshot.substring(0, ID_DIGITS);
    }

    /** @param wanted a short or full id */
    public boolean hasId(String wanted) {
        return wanted.equals(id()) || wanted.equals(snapshot);
    }
}
