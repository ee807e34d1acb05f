package dev.troupe.history.page;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.apiserver.WrittenHistory;
import dev.troupe.protocol.journal.ChangeType;
import dev.troupe.protocol.journal.DomainEvent;
import dev.troupe.protocol.journal.JournalEntry;
import dev.troupe.protocol.journal.ObjectEvent;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.object.UserInfo;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** What the views of an object's history write, and what they show of a Secret. */
class ITWebPageUndo extends PageInBrowser {
    private static final String NOTES = "/api/v1/namespaces/default/configmaps/notes";
    private static final String OLD_PASSWORD = "old-password";
    private static final String NEW_PASSWORD = "new-password";

    /** Adds a change by alice to the history. Without a patch it is the creation. */
    private void remember(StoredObject object, long revision, @Nullable ObjectNode patch) {
        boolean isNew = patch == null;
        ObjectEvent event = new ObjectEvent(
                List.of(isNew ? new DomainEvent.Created() : new DomainEvent.Updated("")),
                patch,
                new UserInfo("alice", List.of()),
                isNew ? "create" : "update",
                server.history.begins().plusSeconds(revision));
        JournalEntry entry =
                new JournalEntry(isNew ? ChangeType.CREATED : ChangeType.UPDATED, event, object.at(revision));
        entry.committedAt(revision);
        server.history.entries.add(entry);
        for (long later = revision; later <= server.history.extent().head(); later++) {
            server.history.states.put(later, List.of(object.at(revision)));
        }
    }

    private StoredObject createNotes() {
        StoredObject notes = server.cluster.create(WrittenHistory.yaml(
                "{apiVersion: v1, kind: ConfigMap, metadata: {name: notes, namespace: default}, data: {a: b}}"));
        remember(notes, 5, null);
        return notes;
    }

    @Test
    void anUndoInThePastSaysThatItChangesThePresentAndReturnsThere() throws Exception {
        createNotes();
        open("#/k/configmaps/default/notes/why?at=7");
        browser.awaitText("The past");
        browser.click("Undo");
        browser.awaitText("Undo 1 object");
        assertThat(browser.text()).contains("This changes the cluster as it is now", "Undo 1 object in the present");
        assertThat(server.get(NOTES).statusCode()).isEqualTo(200);
        checkView();

        browser.click("Undo 1 object");
        browser.awaitText("Undone: 1 of 1.");
        browser.awaitText("Does not exist");
        assertThat(browser.text()).doesNotContain("The past", "read-only");
        assertThat(server.get(NOTES).statusCode()).isEqualTo(404);
    }

    @Test
    void aStepThatDestroysDataNeedsTheCheckbox() throws Exception {
        String secret = "/api/v1/namespaces/default/secrets/login";
        server.history.entries.clear();
        StoredObject login = createSecret();
        remember(login, 4, null);
        List<StoredObject> both = List.of(login.at(4), createNotes().at(5));
        server.history.states.replaceAll((revision, objects) -> revision < 5 ? objects : both);
        open("#/changes");
        browser.click("Undo all");
        browser.awaitText("Also take the steps that can destroy data");
        assertThat(browser.text()).contains("it is skipped", "Undo 1 object").doesNotContain("5 --delete-data");
        browser.awaitTrue("!document.querySelector('dialog[open] input').checked");
        checkView();

        browser.evaluate("document.querySelector('dialog[open] input').click()");
        browser.awaitText("Undo 2 objects");
        assertThat(browser.text()).contains("5 --delete-data").doesNotContain("it is skipped");
        assertThat(server.get(secret).statusCode()).isEqualTo(200);
        browser.click("Undo 2 objects");
        browser.awaitText("Undone: 2 of 2.");
        assertThat(server.get(secret).statusCode()).isEqualTo(404);
    }

    private StoredObject createSecret() {
        return server.cluster.create(
                WrittenHistory.yaml("{apiVersion: v1, kind: Secret, metadata: {name: login, namespace: default}}"));
    }

    @Test
    void aWriteOfTheManagersAloneHasNoRow() {
        StoredObject notes = createNotes();
        remember(notes, 6, WrittenHistory.yaml("{data: {a: b}}"));
        remember(notes, 7, WrittenHistory.yaml("{metadata: {managedFields: [{manager: kubectl}]}}"));
        open("#/k/configmaps/default/notes/history");
        browser.awaitText("data.a = b");
        assertThat(browser.text()).doesNotContain("no field changed");
    }

    private static String base64(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
    }

    /** What {@code kubectl apply} stores for a Secret with {@code stringData}, and the copy of another tool. */
    private static ObjectNode content(String password) {
        return WrittenHistory.yaml("""
                data: {password: %1$s}
                metadata:
                  annotations:
                    kubectl.kubernetes.io/last-applied-configuration: '{"stringData":{"password":"%2$s"}}'
                    copy: %2$s""".formatted(base64(password), password));
    }

    @Test
    void noViewShowsTheValuesOfASecretUntilTheUserAsks() {
        ObjectNode first = content(OLD_PASSWORD).put("apiVersion", "v1").put("kind", "Secret");
        first.withObject("/metadata").put("name", "login").put("namespace", "default");
        StoredObject created = server.cluster.create(first);
        remember(created, 5, null);
        ObjectNode patch = content(NEW_PASSWORD);
        StoredObject changed = server.cluster.edit(created.key(), secret -> {
            secret.set("data", patch.get("data"));
            secret.withObject("/metadata").set("annotations", patch.at("/metadata/annotations"));
        });
        remember(changed, 9, patch);
        String page = "#/k/secrets/default/login";
        YamlSheet sheet = new YamlSheet(browser);

        open(page);
        browser.awaitText("Annotations (2)");
        browser.evaluate("document.querySelector('.annotations').open = true");
        awaitWithoutValues("last-applied-configuration");
        go(page + "/history");
        awaitWithoutValues("password: \"(changed)\"");
        browser.click("Undo");
        awaitWithoutValues("Undo 1 object");
        browser.click("Cancel");
        go(page + "/blame");
        awaitWithoutValues("copy:");
        go(page + "/why");
        awaitWithoutValues("alice");
        go(page + "?at=7&compare=1");
        awaitWithoutValues("data.password");
        go(page + "/yaml?at=7");
        sheet.await("last-applied-configuration");
        awaitWithoutValues("Show the values");
        go(page + "/yaml");
        browser.awaitTrue("!document.querySelector('.banner.past')");
        sheet.await("last-applied-configuration");
        awaitWithoutValues("Show the values");
        checkView();

        browser.click("Show the values");
        sheet.await(base64(NEW_PASSWORD));
    }

    private void awaitWithoutValues(String text) {
        browser.awaitText(text);
        assertThat(browser.evaluate("document.body.textContent").asText() + new YamlSheet(browser).text())
                .doesNotContain(OLD_PASSWORD, NEW_PASSWORD, base64(OLD_PASSWORD), base64(NEW_PASSWORD));
    }
}
