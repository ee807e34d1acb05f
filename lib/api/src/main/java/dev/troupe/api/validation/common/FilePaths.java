package dev.troupe.api.validation.common;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.HashSet;
import java.util.Set;

/** Validates paths in containers and volumes, and file modes. */
public final class FilePaths {
    private static final long MODE_MAX = 0777;

    private FilePaths() {}

    /** Checks that a path contains no {@code ..}. */
    public static void noBacksteps(String target, Path path, Errors errors) {
        for (String element : target.split("/", -1)) {
            if (element.equals("..")) {
                errors.invalid(path, target, "must not contain '..'");
                return;
            }
        }
    }

    /** Checks a relative path that must stay below its root. */
    public static void descending(String target, Path path, Errors errors) {
        if (target.startsWith("/")) {
            errors.invalid(path, target, "must be a relative path");
        }
        noBacksteps(target, path, errors);
    }

    /** As {@link #descending}; the first element must not be reserved for volumes. */
    public static void descendingUnreserved(String target, Path path, Errors errors) {
        descending(target, path, errors);
        if (target.startsWith("..") && !target.startsWith("../")) {
            errors.invalid(path, target, "must not start with '..'");
        }
    }

    /** Checks the mode under {@code field}, if present. */
    public static void mode(JsonNode node, String field, Path path, Errors errors) {
        long mode = Fields.number(node, field);
        if (mode < 0 || mode > MODE_MAX) {
            errors.invalid(path.child(field), mode, "must be a number between 0 and 0777 (octal), both inclusive");
        }
    }

    /** The {@code items} of a configMap or secret source: the mapping of keys to files. */
    public static void items(JsonNode source, Path path, Errors errors) {
        int i = 0;
        for (JsonNode item : Fields.list(source, "items")) {
            Path at = path.child("items").index(i++);
            if (Fields.text(item, "key").isEmpty()) {
                errors.required(at.child("key"));
            }
            String target = Fields.text(item, "path");
            if (target.isEmpty()) {
                errors.required(at.child("path"));
            }
            descendingUnreserved(target, at.child("path"), errors);
            mode(item, "mode", at, errors);
        }
    }

    /** The paths of the files in a projected volume, to detect duplicates. */
    public static final class Taken {
        private final Set<String> paths = new HashSet<>();

        /** Adds a path; returns whether it was free. */
        public boolean take(String target) {
            return target.isEmpty() || paths.add(target);
        }
    }
}
