package dev.troupe.cli.kube;

import java.util.ArrayList;
import java.util.List;

/**
 * What was deleted.
 *
 * @param pods their names
 * @param others in the order of their deletion
 */
record Removal(List<String> pods, List<ManifestTarget> others) {
    /** In the form of {@code podman kube down}, with names. */
    List<String> lines() {
        List<String> lines = new ArrayList<>();
        lines.add("Pods stopped:");
        lines.addAll(pods);
        lines.add("Pods removed:");
        lines.addAll(pods);
        Headings headings = new Headings();
        headings.put("Secrets");
        headings.put("Volumes");
        others.forEach(headings::put);
        headings.lines(" removed:").forEach(lines::add);
        return lines;
    }
}
