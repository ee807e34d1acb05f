package dev.troupe.history.page;

import static dev.troupe.apiserver.WrittenHistory.yaml;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.api.Kinds;
import dev.troupe.customresource.CustomDefinition;
import dev.troupe.protocol.journal.ChangeType;
import dev.troupe.protocol.journal.DomainEvent;
import dev.troupe.protocol.journal.JournalEntry;
import dev.troupe.protocol.journal.ObjectEvent;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.object.UserInfo;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** No object that the API accepts blanks or hangs a view, and the editor saves all that the user has not touched as it is. */
class ITWebPageExtremes extends PageInBrowser {
    private static final String THINGS = "/apis/example.com/v1/namespaces/default/things";
    private static final String THING = "#/k/things.example.com/default/odd";
    private static final String MERGE_PATCH = "application/merge-patch+json";
    private static final String MEGABYTE = "x.y\u202e".repeat(170_000);
    private static final int MANY = 100_000;
    private static final List<String> ODD_TEXTS = List.of(
            "__proto__",
            "constructor",
            "toString",
            "<<",
            "",
            " ",
            "\0",
            "a\u2028b\n",
            "\u202eb\u2066\n",
            "a\n ",
            "a\n\tb",
            "\ufeff",
            "\u0085",
            "a:b",
            "a: b",
            "-",
            "? a",
            "0755",
            "1e3",
            "on",
            "~",
            "a\n---\nb",
            "$&",
            "\ud83d\ude00");

    /** Its kind has the name of one that the page knows. */
    @Override
    Kinds kinds() {
        Kinds kinds = Kinds.ofCluster();
        kinds.setCustom(List.of(CustomDefinition.of(yaml("""
                {spec: {group: example.com, scope: Namespaced, names: {plural: things, kind: Pod}, versions: [
                  {name: v1, served: true, storage: true,
                   additionalPrinterColumns: [{name: Ready, type: string, jsonPath: .text}, {name: Restarts, type: string, jsonPath: .text}],
                   schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}]}}"""), 1)));
        return kinds;
    }

    /** The field {@code a} is in the editor's first line. */
    private void createThing(JsonNode fields) throws Exception {
        ObjectNode thing = yaml("{a: old, apiVersion: example.com/v1, kind: Pod, metadata: {name: odd}}");
        thing.setAll((ObjectNode) fields);
        assertThat(server.post(THINGS, thing.toString()).statusCode()).isEqualTo(201);
    }

    /** Opens a view, which must show this text and stay small. */
    private void check(String route, String text) {
        go(route);
        browser.awaitText(text);
        assertThat(browser.text().length()).isLessThan(300_000);
        assertThat(browser.evaluate("document.querySelector('.problem')?.innerText ?? ''")
                        .asText())
                .isEmpty();
        assertThat(browser.evaluate("document.querySelectorAll('*').length").asInt())
                .isLessThan(10_000);
    }

    private static ObjectNode nested(int levels, JsonNode innermost) {
        ObjectNode tree = Json.object().set("in", innermost);
        return levels == 1 ? tree : nested(levels - 1, tree);
    }

    static Stream<Named<JsonNode>> extremes() {
        ObjectNode odd = Json.object().put("k".repeat(2000), "long");
        ODD_TEXTS.forEach(text -> odd.put(text, text));
        odd.set("numbers", Json.read("[9007199254740993, -9223372036854775808, 18446744073709551615, 0.1]"));
        ArrayNode list = Json.array();
        ObjectNode map = Json.object();
        for (int i = 0; i < MANY; i++) {
            list.add(i % 10);
            map.put(Integer.toString(i, Character.MAX_RADIX), 0);
        }
        // The owners of fields are kept for each key, but not for the items of a list.
        return Stream.of(
                Named.of("a long value", Json.object().put("text", "x".repeat(1_000_000))),
                Named.of(
                        "a long key",
                        Json.object()
                                .set("list", Json.array().add(Json.object().put(MEGABYTE.substring(0, 16_000), 1)))),
                Named.of(
                        "odd keys and values",
                        Json.object().put("text", "constructor").set("odd", odd)),
                Named.of("deep nesting", nested(480, odd)),
                Named.of("a long list deep inside", nested(60, list)),
                Named.of("a large map", Json.object().set("list", Json.array().add(map))));
    }

    @ParameterizedTest
    @MethodSource("extremes")
    void anExtremeObjectIsShownMergedAndSavedAsItIs(JsonNode fields) throws Exception {
        createThing(fields);
        open("#/k/things.example.com");
        check("#/k/things.example.com", "odd default");
        check(THING, "Details");
        go(THING + "/yaml");
        YamlSheet sheet = new YamlSheet(browser);
        sheet.replaceLine("a: old", "a: mine");
        ObjectNode expected = (ObjectNode) Json.read(
                server.patch(THINGS + "/odd", MERGE_PATCH, "{\"b\": 1}").body());
        browser.click("Review and save");
        browser.click("Merge into my text");
        browser.awaitTrue("!document.querySelector('.editor-conflict')");
        sheet.save();

        ObjectNode saved = (ObjectNode) server.json(THINGS + "/odd");
        assertThat(saved.without("metadata").equals(expected.put("a", "mine").without("metadata")))
                .as("only the user's field has changed")
                .isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"123456789012345678901234567890", "0.12345678901234567890123"})
    void aNumberThatYamlWouldRoundIsNotSaved(String number) throws Exception {
        createThing(Json.read("{\"number\": %s}".formatted(number)));
        assertThat(server.get(THINGS + "/odd").body()).contains(number);
        open(THING + "/yaml");
        new YamlSheet(browser).replaceLine("a: old", "a: mine");
        browser.click("Review and save");
        browser.awaitText("The server would round the number " + number);
    }

    @Test
    void aKeyNamedLikeTheVersionIsSaved() throws Exception {
        server.cluster.create(
                yaml(
                        "{apiVersion: v1, kind: ConfigMap, metadata: {name: odd, namespace: default}, data: {resourceVersion: old}}"));
        open("#/k/configmaps/default/odd/yaml");
        YamlSheet sheet = new YamlSheet(browser);
        sheet.replaceLine("resourceVersion: old", "resourceVersion: mine");
        sheet.save();
        assertThat(server.json("/api/v1/namespaces/default/configmaps/odd").path("data"))
                .isEqualTo(yaml("{resourceVersion: mine}"));
    }

    @Test
    void fieldsOfUnexpectedTypesAreShown() throws Exception {
        createThing(
                yaml("{spec: {taints: 1, nodeName: {toString: 1}}, status: {conditions: text, containerStatuses: 5}}"));
        open("#/");
        check(THING, "Details");
        server.patch(THINGS + "/odd", MERGE_PATCH, yaml("""
                {status: {conditions: [null, 1, {type: {toString: 1}}, {type: Ready, status: {toString: 1},
                  reason: [{toString: 1}], message: {code: 7}, lastTransitionTime: {valueOf: 1, toString: 1}}]}}""").toString());
        check(THING, "{\"code\":7}");
        go(THING + "/yaml");
        new YamlSheet(browser).await("a: old");
    }

    @Test
    void hugeObjectsOfKnownKindsLeaveTheViewsSmall() {
        ObjectNode pod = pod("web");
        pod.withObject("/status").put("phase", "Failed").put("message", "Huge " + MEGABYTE);
        ObjectNode settings = yaml("{apiVersion: v1, kind: ConfigMap, metadata: {name: many, namespace: default}}");
        for (int i = 0; i < MANY; i++) {
            settings.withObject("/data").put("k" + i, "");
            pod.withObject("/metadata/labels").put("k" + i, "");
        }
        server.cluster.put(pod);
        server.cluster.put(settings);
        open("#/k/nodes");
        check("#/", "Huge x.y");
        check("#/map", "Failing 1");
        check("#/k/pods", "web default");
        check(POD, "more characters");
        check("#/k/configmaps/default/many", "Show 50 more of 99950");
    }

    @Test
    void aHugeChangeLeavesTheOverviewSmall() {
        ObjectNode patch = Json.object();
        ObjectNode below = patch.putObject(MEGABYTE);
        for (int i = 0; i < MANY; i++) {
            below.put("k" + i, 0);
        }
        StoredObject changed = server.cluster.put(pod("web"));
        ObjectEvent event = new ObjectEvent(
                List.of(new DomainEvent.Updated("")),
                patch,
                new UserInfo("alice", List.of()),
                "patch",
                server.history.begins().plusSeconds(5));
        JournalEntry entry = new JournalEntry(ChangeType.UPDATED, event, changed.at(5));
        entry.committedAt(5);
        server.history.entries.add(entry);
        open("#/k/nodes");
        check("#/", "alice pods/web");
        check(POD + "/history", "alice x.y");
        check("#/changes", "alice pods/web");
    }
}
