package dev.troupe.history.why;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.apiserver.ServerFixture;
import dev.troupe.protocol.journal.Cause;
import dev.troupe.protocol.journal.Reason;
import java.time.Instant;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

final class UndoneAndWarnedTest {
    private static final Cause GUARD = Reason.GUARD.at(0).noting("Deployment web");
    private static final String USES = "envFrom: [{configMapRef: {name: conf}}, {secretRef: {name: conf}}]";

    @AutoClose
    private final ServerFixture server = new ServerFixture();

    private final Incident shop = new Incident(server, "shop", Instant.EPOCH);

    UndoneAndWarnedTest() throws Exception {}

    private List<String> why(String object, String question) throws Exception {
        String body = server.get("/troupe/why?namespace=shop&object=" + object).body();
        assertThat(body).contains("answers").doesNotContain("Z29vZA", "YmFk");
        return Json.read(body)
                .path("answers")
                .valueStream()
                .filter(answer -> Json.text(answer, "question").equals(question))
                .flatMap(answer -> answer.findValuesAsText("text").stream())
                .toList();
    }

    private ObjectNode conf(String kind, String data) {
        return shop.object("v1", kind, "conf", "", "data: {" + data + "}");
    }

    private List<String> undone() throws Exception {
        shop.workload("Deployment", USES, "", "conditions: [{type: Guarded, status: 'False', reason: Undone}]");
        return why("deploy/web", "undone");
    }

    @Test
    void namesTheKeysAndAuthorsOfTheLastUndo() throws Exception {
        shop.config("alice", "A: good, B: good");
        shop.config("bob", "A: bad, B: good");
        shop.config("eve", "A: bad, B: bad");
        shop.config("dan", "A: bad, B: bad, C: kept");
        shop.write("alice", GUARD, conf("ConfigMap", "A: good, B: good, C: kept"));
        assertThat(undone())
                .containsExactly("eve changed ConfigMap conf: data.B", "bob changed ConfigMap conf: data.A");
        assertThat(why("cm/conf", "changed")).endsWith("eve changed ConfigMap conf: data.B");

        shop.write("alice", null, conf("Secret", "KEY: Z29vZA=="));
        shop.write("bob", null, conf("Secret", "KEY: YmFk"));
        shop.write("alice", GUARD, conf("Secret", "KEY: Z29vZA=="));
        assertThat(undone()).containsExactly("bob changed Secret conf: data.KEY");

        shop.delete("eve", "configmaps", "conf");
        shop.write("alice", GUARD, conf("ConfigMap", "A: good"));
        assertThat(undone()).containsExactly("eve deleted ConfigMap conf");
    }

    @Test
    void aPinnedImageBlamesNobody() {
        Function<String, JsonNode> with = image -> shop.object(
                "apps/v1",
                "Deployment",
                "web",
                "",
                "spec: {template: {spec: {containers: [{name: c, image: '" + image + "'}]}}}");
        assertThat(List.of("app@sha256:1", "sha256:1", "docker.io/library/import-1@sha256:1", "old@sha256:1"))
                .filteredOn(image -> !ChangeSentence.podInputs(with.apply("app"), with.apply(image))
                        .isEmpty())
                .containsExactly("old@sha256:1");
    }

    private void warn(String message, String reference) {
        String fields =
                "type: Warning, reason: Failed, message: %s, involvedObject: {%s}".formatted(message, reference);
        ObjectNode event = shop.object("v1", "Event", message, "", fields);
        Json.child(event, "metadata").put("namespace", reference.contains("Namespace") ? "default" : "shop");
        shop.write("operator", null, event);
    }

    @Test
    void showsTheWarningsOfAnyObject() throws Exception {
        shop.config("alice", "A: good");
        warn("own", "kind: ConfigMap, name: conf, uid: u-conf");
        warn("earlier", "kind: ConfigMap, name: conf, uid: other");
        warn("namesake", "kind: Secret, name: conf");
        warn("global", "kind: Namespace, name: shop");
        assertThat(why("cm/conf", "warnings")).containsExactly("Event Failed: own");
        assertThat(why("ns/shop", "warnings")).containsExactly("Event Failed: global");
    }
}
