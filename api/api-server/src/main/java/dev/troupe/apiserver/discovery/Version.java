package dev.troupe.apiserver.discovery;

import dev.troupe.api.Json;
import dev.troupe.api.KubernetesVersion;
import dev.troupe.httpserver.Answer;

/** Serves {@code /version}: the Kubernetes version of this API. */
final class Version {
    /** The Kubernetes release that Troupe implements, with a suffix that identifies Troupe. */
    static final String GIT_VERSION = KubernetesVersion.RELEASE + "+troupe";

    private static final Answer ANSWER = Answer.json(
            200,
            Json.object()
                    .put("major", KubernetesVersion.MAJOR)
                    .put("minor", KubernetesVersion.MINOR)
                    .put("emulationMajor", KubernetesVersion.MAJOR)
                    .put("emulationMinor", KubernetesVersion.MINOR)
                    .put("minCompatibilityMajor", KubernetesVersion.MAJOR)
                    .put("minCompatibilityMinor", KubernetesVersion.MIN_COMPATIBILITY_MINOR)
                    .put("gitVersion", GIT_VERSION)
                    .put("gitCommit", "")
                    .put("gitTreeState", "clean")
                    .put("buildDate", "1970-01-01T00:00:00Z")
                    .put("goVersion", "")
                    .put("compiler", "javac")
                    .put("platform", "linux/" + System.getProperty("os.arch").replace("aarch64", "arm64")));

    Answer answer() {
        return ANSWER;
    }
}
