package dev.troupe.cli.kube;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Names of objects under a heading for each kind, as podman prints them. */
final class Headings {
    private final Map<String, List<String>> names = new LinkedHashMap<>();

    /** Adds a heading that is printed even if nothing belongs to it. */
    void put(String heading) {
        names.computeIfAbsent(heading, first -> new ArrayList<>());
    }

    void put(ManifestTarget target) {
        names.computeIfAbsent(plural(target.kind()), first -> new ArrayList<>()).add(target.name());
    }

    /** @param end of each heading */
    List<String> lines(String end) {
        List<String> lines = new ArrayList<>();
        names.forEach((heading, objects) -> {
            lines.add(heading + end);
            lines.addAll(objects);
        });
        return lines;
    }

    /** Podman's word for claims is volumes. */
    static String plural(String kind) {
        if (kind.equals("PersistentVolumeClaim")) {
            return "Volumes";
        }
        if (kind.equals("Endpoints")) {
            return kind;
        }
        if (kind.endsWith("y")) {
            return kind.substring(0, kind.length() - 1) + "ies";
        }
        return kind.endsWith("s") ? kind + "es" : kind + "s";
    }
}
