package dev.troupe.multijvm.extremes;

import java.util.ArrayList;
import java.util.List;

/** What went wrong in a run. The run goes on after a finding, because the next one may have another cause. */
final class Findings {
    private static final int MAX_CHARACTERS = 2500;

    private final List<String> findings = new ArrayList<>();

    /** One check. */
    interface Check {
        void run() throws Exception;
    }

    synchronized void add(String finding) {
        String shortened = finding.replaceAll("(.{1,12}?)\\1{20,}+", "$1$1$1…");
        shortened = shortened.substring(0, Math.min(shortened.length(), MAX_CHARACTERS));
        System.out.println("FINDING " + shortened);
        findings.add(shortened);
    }

    void check(String what, Check check) {
        try {
            check.run();
        } catch (Exception | AssertionError failure) {
            add(what + ": " + failure);
        }
    }

    synchronized List<String> all() {
        return List.copyOf(findings);
    }
}
