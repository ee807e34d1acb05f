package dev.troupe.api.validation;

import static dev.troupe.api.validation.Manifests.object;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.api.KindDefinition;
import dev.troupe.api.Kinds;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AnnotationWarningsTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '\0', textBlock = """
            namespaces | {metadata: {annotations: {troupe.dev/keep-logs: never}}} | metadata.annotations[troupe.dev/keep-logs]: is read as false: it must be true or false
            namespaces | {metadata: {annotations: {troupe.dev/keeplog: x}}} | metadata.annotations[troupe.dev/keeplog]: is unknown and has no effect; the nearest key is troupe.dev/keep-logs
            namespaces | {metadata: {labels: {troupe.dev/keep-logs: 'false'}}} | metadata.labels[troupe.dev/keep-logs]: has no effect here; it is an annotation of Namespace
            persistentvolumeclaims | {metadata: {annotations: {troupe.dev/pool: x}}} | the nearest key is local.troupe.dev/pool
            storageclasses.storage.k8s.io | {parameters: {local.troupe.dev/backup: 1d}} | parameters[local.troupe.dev/backup]: has no effect here
            replicasets.apps | {metadata: {annotations: {troupe.dev/guard: 1m}}} | has no effect here
            deployments.apps | {metadata: {annotations: {troupe.dev/stop-after: 1m}}} | it is an annotation of Pod
            deployments.apps | {spec: {template: {metadata: {annotations: {troupe.dev/guard: 1m}}}}} | spec.template.metadata.annotations[troupe.dev/guard]: has no effect here
            podtemplates | {template: {metadata: {annotations: {troupe.dev/exclusive: 'True'}}}} | is ignored: it must be exactly true
            statefulsets.apps | {spec: {volumeClaimTemplates: [{metadata: {annotations: {local.troupe.dev/backup: daily}}}]}} | spec.volumeClaimTemplates[0].metadata.annotations[local.troupe.dev/backup]: is ignored: it must be off or a time from 1m to 9999d
            cronjobs.batch | {spec: {jobTemplate: {spec: {template: {spec: {volumes: [{}, {ephemeral: {volumeClaimTemplate: {metadata: {annotations: {local.troupe.dev/pool: x}}}}}]}}}}}} | spec.jobTemplate.spec.template.spec.volumes[1].ephemeral.volumeClaimTemplate.metadata.annotations[local.troupe.dev/pool]: is ignored
            """)
    void warnsOfNewAndChangedObjects(String resource, String yaml, String warning) {
        KindDefinition kind = Kinds.builtIn().get(resource);
        assertThat(ObjectWarnings.create(kind, object(yaml))).anyMatch(text -> text.contains(warning));
        assertThat(ObjectWarnings.update(kind, object("{}"), object(yaml))).anyMatch(text -> text.contains(warning));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '\0', textBlock = """
            namespaces | annotations: {troupe.dev/keep-logs: 'False', troupe.dev/guard-pause-sync: 'true', mytroupe.dev/x: x}
            nodes | annotations: {local.troupe.dev/size-limit: none, delete.local.troupe.dev/a: b, troupe.dev/site: ''}
            persistentvolumes | annotations: {local.troupe.dev/pool: ''}, labels: {troupe.dev/add-on: retained}
            replicasets.apps | annotations: {troupe.dev/guard: 1m}, ownerReferences: [{kind: Deployment}]
            pods | annotations: {troupe.dev/stop-after: never, troupe.dev/restarted-for: x, local.troupe.dev/after-snapshot: sync}
            """)
    void isSilentAboutValidKeysAndThoseOfTroupe(String resource, String metadata) {
        assertThat(ObjectWarnings.create(Kinds.builtIn().get(resource), object("{metadata: {" + metadata + "}}")))
                .noneMatch(text -> text.contains("troupe.dev"));
    }
}
