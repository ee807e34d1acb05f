package dev.troupe.apicommands.chaos;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

final class Scenarios {
    private Scenarios() {}

    static ChaosScenario parse(String text) {
        return ScenarioFile.parse(text.getBytes(StandardCharsets.UTF_8), Path.of("."));
    }
}
