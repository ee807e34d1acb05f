package dev.troupe.history.page;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.protocol.journal.ChangeType;
import dev.troupe.protocol.journal.DomainEvent;
import dev.troupe.protocol.journal.JournalEntry;
import dev.troupe.protocol.journal.ObjectEvent;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.object.UserInfo;
import dev.troupe.testkit.Browser;
import dev.troupe.testkit.Browser.KeyName;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * The way from a failed rollout to its change, logs and charts, in a real browser. This server has no nodes that keep logs
 * and usage, so the test gives the browser their answers.
 */
class ITWebPageGuard extends PageInBrowser {
    private static final String EVIDENCE = "2 of 2 new pods crashed " + MARKUP;
    private static final String MARK = "alice, configmaps/settings: data.mode = wrong";

    @Test
    void theFirstScreenLeadsToTheChangeTheLogsAndTheChartsOfAnUndo() {
        rememberAnUndoneChange();
        open("#/");
        browser.awaitText("Change undone default/web Deployment");
        browser.awaitText(EVIDENCE);
        browser.awaitText("1 problem");
        checkView();

        browser.click("The change");
        browser.awaitText("configmaps/settings in default data.mode = wrong");
        checkView();

        answer("logs", """
                {"time":"2026-11-25T14:00:04Z","pod":"web-old","container":"main","node":"a","line":"fine"}
                {"time":"2026-11-25T14:00:06Z","pod":"web-new","container":"main","node":"a","line":"<s>crash</s>"}
                {"missing":"b","reason":"it is away"}""");
        browser.click("Logs then");
        browser.awaitText("The node b is missing: it is away");
        Browser.patiently()
                .untilAsserted(
                        () -> assertThat(browser.text()).containsSubsequence("old fine", MARK, "new <s>crash</s>"));
        checkView();
        browser.fill("[aria-label='Search the log']", "crash");
        browser.press(KeyName.Enter);
        browser.awaitTrue("asked.get('grep') === 'crash' && asked.get('object') === 'deployments.apps/web'");
        assertThat(browser.evaluate("asked.get('until')").asText()).isEqualTo("2026-11-25T14:00:08.000Z");

        answer("usage", """
                {"stepSeconds":60,"series":[{"metric":"restarts","labels":{"pod":"web-new","container":"main"},\
                "points":[[1795615140,3],[1795615200,1]]}]}""");
        go("#/");
        browser.click("Charts then");
        browser.awaitText("web-new 1 3");
        browser.awaitText(MARK);
        browser.awaitTrue("document.querySelector('.chart-plot canvas')");
        checkView();
        browser.evaluate("document.querySelector('.chart-marks a').click()");
        browser.awaitText("Revision 5");
    }

    @Test
    void whyOffersTheUndoOfTheDifferenceAndNotOfThePodsDeletion() {
        rememberAnUndoneChange();
        open("#/");
        answer("why", """
                {"answers":[{"headline":"It crashes","steps":[{"text":"bob deleted the pod","resource":"pods",\
                "namespace":"default","name":"old","revision":6,"at":"2026-11-25T14:00:06Z","origin":"person"}]}],\
                "differences":[{"text":"It started with another mode.","resource":"configmaps","namespace":"default",\
                "name":"settings","revision":5,"undo":"troupe undo"}]}""");
        go(POD + "/why");
        browser.awaitText("bob deleted the pod");
        assertThat(browser.text())
                .containsSubsequence("another mode", "Undo…", "It crashes")
                .containsOnlyOnce("Undo…");
        browser.click("Undo");
        browser.awaitText("troupe undo configmaps/settings -n default --since 5 --until 5");
    }

    @Test
    void whyInThePastOffersNoOtherUndoAfterThatOfTheDifference() {
        rememberAnUndoneChange();
        open("#/");
        answer("why", """
                {"answers":[{"headline":"It crashes","steps":[{"text":"bob created it","resource":"deployments.apps",\
                "namespace":"default","name":"web","revision":4,"at":"2026-11-25T14:00:04Z","origin":"person"}]}],\
                "differences":[{"text":"It started with another mode; it has been changed again since.",\
                "resource":"configmaps","namespace":"default","name":"settings","revision":5}]}""");
        go(POD + "/why?at=7");
        browser.awaitText("bob created it");
        assertThat(browser.text()).contains("The past", "changed again since").doesNotContain("Undo…", "read-only");
    }

    private void rememberAnUndoneChange() {
        ObjectNode web = (ObjectNode) Json.read("""
                {"apiVersion": "apps/v1", "kind": "Deployment", "metadata": {"name": "web", "namespace": "default"},
                 "spec": {"replicas": 1, "selector": {"matchLabels": {"app": "web"}}, "template": {
                  "metadata": {"labels": {"app": "web"}}, "spec": {"containers": [
                   {"name": "main", "image": "busybox", "envFrom": [{"configMapRef": {"name": "settings"}}]}]}}},
                 "status": {"readyReplicas": 1, "conditions": [{"type": "Guarded", "status": "False",
                  "reason": "Undone", "lastTransitionTime": "2026-11-25T14:00:07Z"}]}}""");
        web.withObject("/status/conditions/0").put("message", EVIDENCE);
        server.history.objects.add(server.cluster.create(web).at(4));
        StoredObject settings = server.cluster.create((ObjectNode) Json.read("""
                {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "settings", "namespace": "default"},
                 "data": {"mode": "wrong"}}"""));
        ObjectEvent event = new ObjectEvent(
                List.of(new DomainEvent.Updated("")),
                Json.read("{\"data\": {\"mode\": \"wrong\"}}"),
                new UserInfo("alice", List.of()),
                "patch",
                server.history.begins().plusSeconds(5));
        JournalEntry entry = new JournalEntry(ChangeType.UPDATED, event, settings.at(5));
        entry.committedAt(5);
        server.history.entries.add(entry);
    }

    /** Lets a route below /troupe/ answer this, and keeps its last query in {@code asked}. */
    private void answer(String route, String body) {
        browser.evaluate("""
                { const real = fetch;
                  window.fetch = async (path, request) => {
                    if (!path.startsWith('/troupe/%s?')) return real(path, request);
                    const query = new URL(path, location).searchParams;
                    // The lines after the chosen moment have a request of their own, without a tail.
                    if (!path.includes('/logs') || query.has('tail')) window.asked = query;
                    return new Response(%s);
                  } }""".formatted(route, Browser.quoted(body)));
    }
}
