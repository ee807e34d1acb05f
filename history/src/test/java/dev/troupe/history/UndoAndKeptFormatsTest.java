package dev.troupe.history;

import static dev.troupe.apiserver.WrittenHistory.yaml;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.apiserver.ServerFixture;
import dev.troupe.apiserver.WrittenHistory;
import dev.troupe.protocol.history.KeptContent;
import dev.troupe.protocol.history.KeptSecret;
import dev.troupe.protocol.object.StoredObject;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * The web page, the last release's client and users' scripts read these answers, so a change of a record must not change their text. The
 * digest of a plan must not change either, because a control node of another version may get the confirmation.
 */
class UndoAndKeptFormatsTest {
    private static final String MAP =
            "{apiVersion: v1, kind: ConfigMap, metadata: {name: %s, namespace: default}, data: %s}";

    private ServerFixture server;

    @BeforeEach
    void start() throws Exception {
        server = new ServerFixture();
    }

    @AfterEach
    void stop() {
        server.close();
    }

    private String undo(String query, String options) throws Exception {
        WrittenHistory past = new WrittenHistory(server.history);
        past.existed(Resources.CONFIG_MAPS, MAP.formatted("gone", "{a: b}"));
        past.existed(Resources.CONFIG_MAPS, MAP.formatted("edited", "{a: größer 🙂, b: null, c: 1.50, e: 100.0}"));
        past.delete("ann", new ResourceKey(Resources.CONFIG_MAPS, "default", "gone"));
        past.write("bob", Resources.CONFIG_MAPS, MAP.formatted("edited", "{a: x, d: y}"));
        past.write("ann", Resources.CONFIG_MAPS, MAP.formatted("spared", "{}"));
        String body = yaml("{namespace: default, exclude: [cm/spared], " + options + "}")
                .toString();
        return server.post("/troupe/undo" + query, body).body();
    }

    @Test
    void planAndItsDigest() throws Exception {
        assertThat(undo("", "to: '3'")).isEqualTo("""
                {"after":3,"upTo":10,"exitCode":0,"steps":[{"resource":"configmaps","namespace":"default",\
                "name":"edited","action":"update","users":["bob"],"fields":[{"path":"data.a","before":"x",\
                "after":"größer 🙂"},{"path":"data.d","before":"y"},{"path":"data.b","after":null},{"path":"data.c",\
                "after":1.5},{"path":"data.e","after":100}],"warnings":[],"result":"planned"},\
                {"resource":"configmaps","namespace":"default","name":"gone","action":"create","users":["ann"],\
                "fields":[],"warnings":[],"result":"planned"}],"results":[],"notes":[{"resource":"configmaps",\
                "namespace":"default","name":"spared","type":"left","message":"it is excluded"}],\
                "repeat":"troupe undo -n default --to 3 --exclude cm/spared","reverse":"","resumeSync":"",\
                "pinned":{"head":"10","to":"3"},\
                "plan":"db3edcebaa08a76301cee42d0b17adb0dbf79f34b2bd2c55ab1efd3540aabaf4","written":false}
                """);
    }

    @Test
    void progressAndResults() throws Exception {
        assertThat(undo("?follow=true", "since: '4', until: '4', 'yes': true").replaceAll("(?m)^ +", ""))
                .isEqualTo("""
                {"planned":{"after":3,"upTo":4,"exitCode":0,"steps":[{"resource":"configmaps","namespace":"default",\
                "name":"gone","action":"create","users":["ann"],"fields":[],"warnings":[],"result":"planned"}],\
                "results":[],"notes":[],"repeat":"troupe undo -n default --since 4 --until 4 --exclude cm/spared",\
                "reverse":"","resumeSync":"","pinned":{"head":"10","since":"4","until":"4"}}}
                {"result":{"resource":"configmaps","namespace":"default","name":"gone","result":"done",\
                "message":""}}
                {"report":{"after":3,"upTo":4,"exitCode":0,"steps":[{"resource":"configmaps","namespace":"default",\
                "name":"gone","action":"create","users":["ann"],"fields":[],"warnings":[],"result":"done",\
                "message":""}],"results":[{"resource":"configmaps","namespace":"default","name":"gone",\
                "result":"done","message":""}],"notes":[],\
                "repeat":"troupe undo -n default --since 4 --until 4 --exclude cm/spared","reverse":"",\
                "resumeSync":"","pinned":{"head":"10","since":"4","until":"4"},"written":true}}
                """);
    }

    @Test
    void keptSecretAndClaim() throws Exception {
        ResourceKey key = new ResourceKey(Resources.SECRETS, "default", "db");
        KeptSecret secret = new KeptSecret(key, "s", 5, 4, "ann", Instant.EPOCH, Instant.ofEpochMilli(1500));
        server.history.kept = new KeptContent() {
            @Override
            public List<KeptSecret> secrets(String namespace) {
                return List.of(secret);
            }

            @Override
            public Optional<KeptSecret> secret(StoredObject version) {
                return Optional.of(secret);
            }
        };
        StoredObject volume = server.cluster.put(yaml("""
                {apiVersion: v1, kind: PersistentVolume, status: {phase: Released},
                 metadata: {name: pv, annotations: {pv.kubernetes.io/provisioned-by: local.troupe.dev,
                   troupe.dev/kept-since: '2026-01-01T00:00:00Z', troupe.dev/kept-until: '2026-01-02T00:00:00Z'}},
                 spec: {persistentVolumeReclaimPolicy: Delete, capacity: {storage: 1Gi},
                   claimRef: {namespace: default, name: data, uid: u}}}"""));
        assertThat(server.get("/troupe/kept").body()).isEqualTo("""
                {"secretsSeconds":0,"volumesSeconds":0}
                {"kind":"Secret","namespace":"default","name":"db","uid":"s","revision":5,\
                "deletedAt":"1970-01-01T00:00:00Z","deletedBy":"ann","until":"1970-01-01T00:00:01Z","readable":true,\
                "readableFrom":0}
                {"kind":"PersistentVolumeClaim","namespace":"default","name":"data","uid":"u","volume":"pv",\
                "volumeRevision":%d,"node":"","nodeReady":false,"capacity":"1Gi","deletedAt":"2026-01-01T00:00:00Z",\
                "until":"2026-01-02T00:00:00Z","sameNamespace":false,"mayAssign":true}
                """.formatted(volume.revision()));
    }
}
