package dev.troupe.api.validation.batch;

import static dev.troupe.api.validation.Manifests.create;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.validation.Manifests;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CronJobValidationTest {

    private static ObjectNode cronJob(String spec) {
        ObjectNode cronJob = Manifests.object("""
                apiVersion: batch/v1
                kind: CronJob
                metadata: {name: tick, namespace: default}
                spec:
                  schedule: "* * * * *"
                  jobTemplate:
                    spec: {template: {spec: {restartPolicy: Never, containers: [{name: main, image: perl}]}}}
                """);
        cronJob.withObject("/spec").setAll(Manifests.object("{" + spec + "}"));
        return cronJob;
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            timeZone: Europe/Berlin |
            timeZone: EST |
            timeZone: MST |
            timeZone: HST |
            timeZone: ROC |
            timeZone: GMT+0 |
            timeZone: GMT-0 |
            timeZone: Factory |
            timeZone: PST | spec.timeZone: Invalid value: "PST": unknown time zone PST
            schedule: "@daily" |
            schedule: "" | spec.schedule: Required value
            schedule: "* * *" | spec.schedule: Invalid value: "* * *": expected exactly 5 fields, found 3: [* * *]
            schedule: "TZ=UTC * * * * *" | spec.schedule: Invalid value: "TZ=UTC * * * * *": cannot use TZ or CRON_TZ in schedule, use timeZone field instead
            timeZone: "" | spec.timeZone: Invalid value: "": timeZone must be nil or non-empty string
            timeZone: Europe/Atlantis | spec.timeZone: Invalid value: "Europe/Atlantis": unknown time zone Europe/Atlantis
            timeZone: ../etc | spec.timeZone: Invalid value: "../etc": unknown time zone ../etc
            timeZone: Local | spec.timeZone: Invalid value: "Local": timeZone must be an explicit time zone as defined in https://www.iana.org/time-zones
            concurrencyPolicy: Queue | spec.concurrencyPolicy: Unsupported value: "Queue": supported values: "Allow", "Forbid", "Replace"
            startingDeadlineSeconds: -1 | spec.startingDeadlineSeconds: Invalid value: -1: must be greater than or equal to 0
            `jobTemplate: {spec: {template: {spec: {containers: [{name: main, image: perl}]}}}}` | spec.jobTemplate.spec.template.spec.restartPolicy: Required value: valid values: "OnFailure", "Never"
            `jobTemplate: {spec: {selector: {}, template: {spec: {restartPolicy: Never, containers: [{name: main, image: perl}]}}}}` | spec.jobTemplate.spec.selector: Invalid value: {}: `selector` will be auto-generated
            """)
    void checksTheSpec(String spec, String message) {
        if (message == null) {
            assertThat(create(cronJob(spec))).isEmpty();
        } else {
            assertThat(create(cronJob(spec))).containsExactly(message);
        }
    }

    @Test
    void itsNameLeavesPlaceForTheTime() {
        ObjectNode cronJob = cronJob("");
        cronJob.withObject("/metadata").put("name", "a".repeat(53));
        assertThat(create(cronJob)).singleElement().asString().endsWith("must be no more than 52 characters");
    }
}
