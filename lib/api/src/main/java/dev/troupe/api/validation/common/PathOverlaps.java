package dev.troupe.api.validation.common;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;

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

        boolean overlaps(File other) {
            return !path.isEmpty()
                    && !other.path.isEmpty()
                    && ((path + "/").startsWith(other.path + "/") || (other.path + "/").startsWith(path + "/"));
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
        for (int i = 0; i < files.size(); i++) {
            for (File earlier : files.subList(0, i)) {
                if (files.get(i).overlaps(earlier)) {
                    warnings.add(title + "): overlapping paths: " + files.get(i) + " with " + earlier);
                }
            }
        }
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
