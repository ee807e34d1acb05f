package dev.troupe.api.validation.common;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.MessageBudget;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Finds files of one volume with the same path, or with one path inside the other. */
public final class PathOverlaps {
    private PathOverlaps() {}

    /** A file and its source; empty if the volume has only one source. */
    private record File(String path, String source) {
        static File of(String path, String source) {
            int end = path.length();
            while (end > 0 && path.charAt(end - 1) == '/') {
                end--;
            }
            return new File(path.substring(0, end), source);
        }

        @Override
        public String toString() {
            return Errors.quote(path) + (source.isEmpty() ? "" : " (" + source + ")");
        }
    }

    public static void check(JsonNode volume, List<String> warnings) {
        String name = "volume " + Errors.quote(Fields.text(volume, "name")) + " (";
        for (String sort : List.of("configMap", "secret", "downwardAPI")) {
            JsonNode source = Fields.object(volume, sort);
            if (!source.isMissingNode()) {
                compare(files(source, ""), name + title(sort, source), warnings);
            }
        }
        if (Fields.has(volume, "projected")) {
            List<File> all = new ArrayList<>();
            for (JsonNode source : Fields.list(volume.path("projected"), "sources")) {
                if (source.isEmpty()) {
                    warnings.add(name + "Projected) has no sources provided");
                }
                all.addAll(projected(source));
            }
            compare(all, name + "Projected", warnings);
        }
    }

    private static void compare(List<File> files, String title, List<String> warnings) {
        NavigableMap<String, File> apart = new TreeMap<>();
        MessageBudget budget = new MessageBudget();
        for (File file : files) {
            if (file.path().isEmpty() || budget.isSpent()) {
                continue;
            }
            File earlier = overlapped(file.path() + "/", apart);
            if (earlier == null) {
                apart.put(file.path() + "/", file);
            } else {
                warnings.add(title + "): overlapping paths: " + file + " with " + earlier);
                budget.take(warnings.getLast().length());
            }
        }
    }

    /** No key starts with another one, so only the two neighbours of a path can contain it, or lie in it. */
    private static @Nullable File overlapped(String path, NavigableMap<String, File> apart) {
        Map.Entry<String, File> before = apart.floorEntry(path);
        if (before != null && path.startsWith(before.getKey())) {
            return before.getValue();
        }
        Map.Entry<String, File> after = apart.higherEntry(path);
        return after != null && after.getKey().startsWith(path) ? after.getValue() : null;
    }

    private static List<File> projected(JsonNode source) {
        List<File> files = new ArrayList<>();
        for (String sort : List.of("configMap", "secret", "downwardAPI")) {
            JsonNode of = Fields.object(source, sort);
            files.addAll(files(of, title(sort, of)));
        }
        JsonNode token = Fields.object(source, "serviceAccountToken");
        if (!token.isMissingNode()) {
            files.add(File.of(Fields.text(token, "path"), "ServiceAccountToken"));
        }
        JsonNode bundle = Fields.object(source, "clusterTrustBundle");
        if (!bundle.isMissingNode()) {
            String name = Fields.text(bundle, Fields.has(bundle, "name") ? "name" : "signerName");
            files.add(File.of(Fields.text(bundle, "path"), "ClusterTrustBundle " + Errors.quote(name)));
        }
        JsonNode certificate = Fields.object(source, "podCertificate");
        if (!certificate.isMissingNode()) {
            files.add(File.of(Fields.text(certificate, "certificateChainPath"), "PodCertificate chain"));
            files.add(File.of(Fields.text(certificate, "keyPath"), "PodCertificate key"));
            files.add(File.of(Fields.text(certificate, "credentialBundlePath"), "PodCertificate credential bundle"));
        }
        return files;
    }

    private static List<File> files(JsonNode source, String title) {
        List<File> files = new ArrayList<>();
        for (JsonNode item : Fields.list(source, "items")) {
            files.add(File.of(Fields.text(item, "path"), title));
        }
        return files;
    }

    private static String title(String sort, JsonNode source) {
        return switch (sort) {
            case "configMap" -> "ConfigMap " + Errors.quote(Fields.text(source, "name"));
            case "secret" ->
                "Secret " + Errors.quote(Fields.text(source, Fields.has(source, "secretName") ? "secretName" : "name"));
            default -> "DownwardAPI";
        };
    }
}
