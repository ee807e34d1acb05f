package dev.troupe.api.codec;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.FieldValidation;
import dev.troupe.api.Json;
import dev.troupe.api.schema.NormalForm;
import dev.troupe.api.schema.Schemas;
import dev.troupe.api.schema.TypeSchema;
import io.kubernetes.client.proto.Meta;
import io.kubernetes.client.proto.Runtime;
import io.kubernetes.client.proto.V1;
import io.kubernetes.client.proto.V1Apiextensions;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Objects;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Encoded objects can be decoded by Troupe's own decoder, and by the classes that protoc generated. */
class ProtobufEncodingTest {
    private final ProtobufEncoder encoder = new ProtobufEncoder();
    private final ObjectDecoder decoder = new ObjectDecoder();

    private byte[] encode(String json) {
        return encode(json.getBytes(StandardCharsets.UTF_8));
    }

    private byte[] encode(byte[] json) {
        return Objects.requireNonNull(encoder.encode(json));
    }

    private static Runtime.Unknown envelope(byte[] bytes) throws IOException {
        assertThat(Arrays.copyOf(bytes, 4)).isEqualTo(new byte[] {'k', '8', 's', 0});
        return Runtime.Unknown.parseFrom(Arrays.copyOfRange(bytes, 4, bytes.length));
    }

    @Test
    void everyTypeSurvivesThereAndBack() {
        long seed = Long.getLong("troupe.random.seed", 1);
        Random random = new Random(seed);
        SampleObjects samples = new SampleObjects(random);
        int tried = 0;
        for (String name : Schemas.builtIn().names()) {
            TypeSchema type = Schemas.builtIn().findType(name);
            if (type == null || !type.carriesTypeMeta() || !encoder.knows(name)) {
                continue;
            }
            ObjectNode object = samples.of(type);
            NormalForm.apply(object, type);
            JsonNode back = decoder.decode(
                            encode(Json.write(object)), ProtobufEncoder.MEDIA_TYPE, name, FieldValidation.STRICT)
                    .object();
            assertThat(back).as("%s, seed %d", name, seed).isEqualTo(object);
            tried++;
        }
        assertThat(tried).isGreaterThan(100);
    }

    @Test
    void othersReadAPod() throws Exception {
        Runtime.Unknown envelope = envelope(encode("""
            {"apiVersion":"v1","kind":"Pod","metadata":{"name":"p","creationTimestamp":"2023-11-14T22:13:20Z",
            "managedFields":[{"manager":"m","fieldsV1":{"f:spec": {"f:x":{}}}}]},
            "spec":{"volumes":[{"emptyDir":{},"name":"v"}],"containers":[
            {"name":"c","livenessProbe":{"httpGet":{"path":"/","port":8080},"periodSeconds":5,"exec":null},
            "resources":{"limits":{"memory":"1Gi"}},"securityContext":{"runAsUser":0,"privileged":false}}]}}\
            """));
        assertThat(envelope.getTypeMeta().getApiVersion()).isEqualTo("v1");
        assertThat(envelope.getTypeMeta().getKind()).isEqualTo("Pod");
        V1.Pod pod = V1.Pod.parseFrom(envelope.getRaw());
        assertThat(pod.getMetadata().getCreationTimestamp().getSeconds()).isEqualTo(1_700_000_000);
        assertThat(pod.getMetadata().getManagedFields(0).getFieldsV1().getRaw().toStringUtf8())
                .isEqualTo("{\"f:spec\": {\"f:x\":{}}}");
        assertThat(pod.getSpec().getVolumes(0).getVolumeSource().hasEmptyDir()).isTrue();
        V1.Container container = pod.getSpec().getContainers(0);
        assertThat(container
                        .getLivenessProbe()
                        .getHandler()
                        .getHttpGet()
                        .getPort()
                        .getIntVal())
                .isEqualTo(8080);
        assertThat(container.getLivenessProbe().getHandler().hasExec()).isFalse();
        assertThat(container.getResources().getLimitsOrThrow("memory").getString())
                .isEqualTo("1Gi");
        assertThat(container.getSecurityContext().hasPrivileged()).isTrue();
        assertThat(container.getSecurityContext().hasRunAsUser()).isTrue();
    }

    @Test
    void aRunningPodNeedsLessThanHalfOfTheBytes() {
        byte[] pod = Json.write(Json.read("""
            {"apiVersion":"v1","kind":"Pod","metadata":{"name":"web-7f9c6d5b8d-x2x7q","generateName":"web-7f9c6d5b8d-",
            "namespace":"default","uid":"0b8f3b52-6e0e-4f0b-9d5e-0f3c0c8c6a11","resourceVersion":"1234","generation":1,
            "creationTimestamp":"2026-12-20T10:00:00Z","labels":{"app":"web","pod-template-hash":"7f9c6d5b8d"},
            "ownerReferences":[{"apiVersion":"apps/v1","kind":"ReplicaSet","name":"web-7f9c6d5b8d",
            "uid":"6a1f1f0e-8a52-4c93-8f0e-2b7f7b1f6c22","controller":true,"blockOwnerDeletion":true}]},
            "spec":{"containers":[{"name":"main","image":"nginx:1.27","ports":[{"containerPort":80,"protocol":"TCP"}],
            "resources":{"limits":{"memory":"128Mi"},"requests":{"cpu":"100m","memory":"128Mi"}},
            "terminationMessagePath":"/dev/termination-log","terminationMessagePolicy":"File",
            "imagePullPolicy":"IfNotPresent"}],"restartPolicy":"Always","terminationGracePeriodSeconds":30,
            "dnsPolicy":"ClusterFirst","serviceAccountName":"default","serviceAccount":"default","nodeName":"node-1",
            "securityContext":{},"schedulerName":"default-scheduler","priority":0,"enableServiceLinks":true,
            "preemptionPolicy":"PreemptLowerPriority","tolerations":[{"key":"node.kubernetes.io/not-ready",
            "operator":"Exists","effect":"NoExecute","tolerationSeconds":300}]},
            "status":{"phase":"Running","hostIP":"10.0.0.1","podIP":"10.17.0.5","startTime":"2026-12-20T10:00:01Z",
            "podIPs":[{"ip":"10.17.0.5"}],"hostIPs":[{"ip":"10.0.0.1"}],"qosClass":"Burstable","conditions":[
            {"type":"Initialized","status":"True","lastTransitionTime":"2026-12-20T10:00:01Z"},
            {"type":"Ready","status":"True","lastTransitionTime":"2026-12-20T10:00:02Z"},
            {"type":"ContainersReady","status":"True","lastTransitionTime":"2026-12-20T10:00:02Z"},
            {"type":"PodScheduled","status":"True","lastTransitionTime":"2026-12-20T10:00:00Z"}],
            "containerStatuses":[{"name":"main","ready":true,"started":true,"restartCount":0,"image":"nginx:1.27",
            "state":{"running":{"startedAt":"2026-12-20T10:00:02Z"}},"lastState":{}}]}}"""));
        assertThat(encode(pod)).hasSizeLessThan(pod.length / 2);
    }

    @Test
    void theSchemasOfCustomKindsAreMessages() throws Exception {
        String json = """
            {"apiVersion":"apiextensions.k8s.io/v1","kind":"CustomResourceDefinition","metadata":{"name":"a.b"},
            "spec":{"group":"b","names":{"plural":"a","kind":"A"},"scope":"Cluster","versions":[{"name":"v1",
            "served":true,"storage":true,"schema":{"openAPIV3Schema":{"type":"object",
            "additionalProperties":{"type":"string","default":"x"},"items":{"type":"integer"},
            "properties":{"a":{"additionalProperties":true,"enum":[1,"b"]}},
            "dependencies":{"a":["b","c"]}}}}]}}""";
        byte[] encoded = encode(json);
        V1Apiextensions.JSONSchemaProps schema = V1Apiextensions.CustomResourceDefinition.parseFrom(
                        envelope(encoded).getRaw())
                .getSpec()
                .getVersions(0)
                .getSchema()
                .getOpenAPIV3Schema();
        assertThat(schema.getAdditionalProperties()
                        .getSchema()
                        .getDefault()
                        .getRaw()
                        .toStringUtf8())
                .isEqualTo("\"x\"");
        assertThat(schema.getItems().getSchema().getType()).isEqualTo("integer");
        assertThat(schema.getPropertiesOrThrow("a").getAdditionalProperties().getAllows())
                .isTrue();
        assertThat(schema.getDependenciesOrThrow("a").getPropertyList()).containsExactly("b", "c");
        assertThat(decoder.decode(
                                encoded,
                                ProtobufEncoder.MEDIA_TYPE,
                                "io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinition",
                                FieldValidation.STRICT)
                        .object())
                .isEqualTo(Json.read(json));
    }

    @Test
    void othersReadListsAndStatuses() throws Exception {
        Runtime.Unknown list = envelope(encode("""
            {"kind":"ConfigMapList","apiVersion":"v1","metadata":{"resourceVersion":"7","remainingItemCount":3},
            "items":[{"kind":"ConfigMap","apiVersion":"v1","metadata":{"name":"a"}},{"metadata":{"name":"b"}}]}\
            """));
        V1.ConfigMapList maps = V1.ConfigMapList.parseFrom(list.getRaw());
        assertThat(maps.getItemsList())
                .extracting(map -> map.getMetadata().getName())
                .containsExactly("a", "b");
        assertThat(maps.getMetadata().getRemainingItemCount()).isEqualTo(3);
        Runtime.Unknown status = envelope(encode(
                "{\"kind\":\"Status\",\"apiVersion\":\"v1\",\"metadata\":{},\"status\":\"Failure\",\"code\":404}"));
        assertThat(Meta.Status.parseFrom(status.getRaw()).getCode()).isEqualTo(404);
        assertThat(status.getTypeMeta().getKind()).isEqualTo("Status");
        Runtime.Unknown partial = envelope(
                encode(
                        "{\"kind\":\"PartialObjectMetadata\",\"apiVersion\":\"meta.k8s.io/v1\",\"metadata\":{\"name\":\"a\"}}"));
        assertThat(partial.getTypeMeta().getApiVersion()).isEqualTo("meta.k8s.io/v1");
        assertThat(Meta.PartialObjectMetadata.parseFrom(partial.getRaw())
                        .getMetadata()
                        .getName())
                .isEqualTo("a");
    }

    @Test
    void othersReadAWatchEvent() throws Exception {
        byte[] object = encode("{\"kind\":\"Namespace\",\"apiVersion\":\"v1\",\"metadata\":{\"name\":\"n\"}}");
        ByteBuffer frame = ByteBuffer.wrap(ProtobufEncoder.event("ADDED", object));
        assertThat(frame.getInt()).isEqualTo(frame.remaining());
        Meta.WatchEvent event = Meta.WatchEvent.parseFrom(frame);
        assertThat(event.getType()).isEqualTo("ADDED");
        assertThat(event.getObject().getRaw().toByteArray()).isEqualTo(object);
    }

    @Test
    void knowsWhatHasNoFormInProtobuf() {
        assertThat(encoder.knows("io.k8s.api.core.v1.Pod")).isTrue();
        assertThat(encoder.knows("dev.troupe.v1.IPAddressPool")).isFalse();
        for (String json : new String[] {
            "{\"kind\":\"IPAddressPool\",\"apiVersion\":\"troupe.dev/v1\"}",
            "{\"kind\":\"Table\",\"apiVersion\":\"meta.k8s.io/v1\"}",
            "{\"major\":\"1\"}",
            "[]"
        }) {
            assertThat(encoder.encode(json.getBytes(StandardCharsets.UTF_8))).isNull();
        }
    }
}
