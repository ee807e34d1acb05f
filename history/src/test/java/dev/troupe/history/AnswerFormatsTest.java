package dev.troupe.history;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.apiserver.ServerFixture;
import dev.troupe.apiserver.WrittenHistory;
import dev.troupe.protocol.history.VerificationError;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** The web page, the last release's client and users' scripts read these answers, so a change of a record must not change their text. */
class AnswerFormatsTest {
    private static final String MAP = "{apiVersion: v1, kind: ConfigMap, metadata: {name: %s, namespace: a}, data: %s}";

    private static ServerFixture server;

    @BeforeAll
    static void start() throws Exception {
        server = new ServerFixture();
        WrittenHistory past = new WrittenHistory(server.history);
        past.existed(Resources.CONFIG_MAPS, MAP.formatted("old", "{a: null, b: 1.5, c: x}"));
        past.write("ann", Resources.CONFIG_MAPS, MAP.formatted("old", "{a: '', b: null, d: []}"));
        ResourceKey again = past.write("ann", Resources.CONFIG_MAPS, MAP.formatted("again", "{}"));
        past.delete("bob", again);
        past.write(WrittenHistory.CONTROLLER, Resources.CONFIG_MAPS, MAP.formatted("again", "{}"));
        past.delete("cem", again);
        server.history.differences.add(new VerificationError("pods/a/web", 5, "it is wrong"));
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    @Test
    void verificationAndCompaction() throws Exception {
        assertThat(server.get("/troupe/verify").body()
                        + server.get("/troupe/compaction").body()
                        + server.post("/troupe/compaction?before=5", "").body())
                .isEqualTo("""
                {"object":"pods/a/web","revision":5,"what":"it is wrong"}
                {"verified":10,"live":9,"rows":8,"objects":7,"members":0,"differences":1}
                {"head":10,"compacted":3,"swept":2,"rows":8,"bytes":4096,"retentionSeconds":604800,\
                "compactedAt":"2026-11-25T15:00:00Z"}
                {"compacted":5,"deleted":4}
                """);
    }

    @Test
    void blameOfAnObjectThatIsOlderThanTheHistory() throws Exception {
        assertThat(server.get("/troupe/blame?object=cm/old&namespace=a").body()).isEqualTo("""
                {"resource":"configmaps","namespace":"a","name":"old","uid":"old","changes":2,\
                "searchEnded":{"revision":2,"at":"1970-01-01T00:00:02Z","orEarlier":true,"reason":"compacted"},\
                "revision":10,"compacted":3}
                {"revision":2,"at":"1970-01-01T00:00:02Z","orEarlier":true,"path":"apiVersion",\
                "text":"apiVersion: v1","value":"v1"}
                {"revision":2,"at":"1970-01-01T00:00:02Z","orEarlier":true,"path":"kind","text":"kind: ConfigMap",\
                "value":"ConfigMap"}
                {"revision":2,"at":"1970-01-01T00:00:02Z","orEarlier":true,"path":"metadata","text":"metadata:"}
                {"revision":2,"at":"1970-01-01T00:00:02Z","orEarlier":true,"path":"metadata.name",\
                "text":"  name: old","value":"old"}
                {"revision":2,"at":"1970-01-01T00:00:02Z","orEarlier":true,"path":"metadata.namespace",\
                "text":"  namespace: a","value":"a"}
                {"revision":2,"at":"1970-01-01T00:00:02Z","orEarlier":true,"path":"metadata.uid","text":"  uid: old",\
                "value":"old"}
                {"revision":2,"at":"1970-01-01T00:00:02Z","orEarlier":true,"path":"data","text":"data:"}
                {"revision":4,"at":"1970-01-01T00:00:04Z","user":"ann","origin":"person","path":"data.a",\
                "text":"  a: \\"\\"","before":null,"value":""}
                {"revision":4,"at":"1970-01-01T00:00:04Z","user":"ann","origin":"person","path":"data.b",\
                "text":"  b: null","before":1.5,"value":null}
                {"revision":4,"at":"1970-01-01T00:00:04Z","user":"ann","origin":"person","path":"data.d",\
                "text":"  d: []","value":[]}
                """);
    }

    @Test
    void blameOfAnObjectThatWasDeletedTwice() throws Exception {
        assertThat(server.get("/troupe/blame?object=cm/again&namespace=a").body())
                .startsWith("""
                {"resource":"configmaps","namespace":"a","name":"again","uid":"uid-7","changes":2,\
                "created":{"revision":7,"at":"1970-01-01T00:00:07Z",\
                "user":"system:serviceaccount:kube-system:deployment-controller","origin":"controller"},\
                "deleted":{"revision":8,"at":"1970-01-01T00:00:08Z","user":"cem","origin":"person"},\
                "earlierDeleted":{"revision":6,"at":"1970-01-01T00:00:06Z","user":"bob","origin":"person"},\
                "revision":10,"compacted":3}
                """);
    }

    @Test
    void differences() throws Exception {
        assertThat(server.get("/troupe/diff?from=3&to=5").body()
                        + server.get("/troupe/diff?from=7&to=8&people=true").body())
                .isEqualTo("""
                {"head":10,"compacted":3,"from":3,"to":5}
                {"change":"added","resource":"configmaps","namespace":"a","name":"again","after":5,"origin":"person",\
                "people":["ann"]}
                {"change":"changed","resource":"configmaps","namespace":"a","name":"old","before":2,"after":4,\
                "fields":[{"path":"data.a","before":null,"after":""},{"path":"data.b","before":1.5,\
                "after":null},{"path":"data.c","before":"x"},{"path":"data.d","after":[]}],"origin":"person",\
                "people":["ann"]}
                {"head":10,"compacted":3,"from":7,"to":8}
                {"change":"removed","resource":"configmaps","namespace":"a","name":"again","before":7,\
                "origin":"person","people":["cem"]}
                """);
    }

    @Test
    void policyTrial() throws Exception {
        String policy = """
                {"items":[{"apiVersion":"admissionregistration.k8s.io/v1","kind":"ValidatingAdmissionPolicy",
                 "metadata":{"name":"p"},"spec":{"validations":[{"expression":"request.name != 'old'"}],
                 "matchConstraints":{"resourceRules":[
                   {"apiGroups":[""],"apiVersions":["*"],"operations":["*"],"resources":["configmaps"]}]}}}]}""";
        assertThat(server.post("/troupe/policy-trial", policy).body()).isEqualTo("""
                {"after":3,"upTo":10,\
                "notes":["policy p has no binding; it is tried with one that denies in all namespaces",\
                "the history begins at 2026-11-25T14:00:00Z; earlier writes have been compacted"]}
                {"verdict":"refused","revision":4,"at":"1970-01-01T00:00:04Z","user":"ann","origin":"person",\
                "operation":"UPDATE","resource":"configmaps","subresource":"","namespace":"a","name":"old",\
                "policy":"p","binding":"p","message":"failed expression: request.name != 'old'"}
                {"writes":{"allowed":4,"untried":0,"audited":0,"warned":0,"refused":1},"untriedBecause":[],"unlisted":0}
                """);
    }
}
