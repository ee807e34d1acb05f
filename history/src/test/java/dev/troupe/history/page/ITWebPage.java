package dev.troupe.history.page;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.apiserver.ServerFixture;
import dev.troupe.testkit.Browser;
import dev.troupe.testkit.Browser.KeyName;
import dev.troupe.testkit.Builders;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The login, the overview and the lists of the web page, in a real browser. */
class ITWebPage extends PageInBrowser {
    private static final int FIRST_SCREEN_BYTES = 300_000;
    private static final int MAX_TABS = 100;

    @Test
    void theFirstScreenIsSmallAndSaysWhatIsWrong() throws Exception {
        server.cluster.create(Builders.node(ServerFixture.NODE));
        ObjectNode failed = pod("web");
        failed.putObject("status").put("phase", "Failed").put("message", "Cause " + MARKUP);
        server.cluster.create(failed);
        ObjectNode event = Json.object().put("apiVersion", "v1").put("kind", "Event");
        event.putObject("metadata").put("name", "e").put("namespace", "default");
        event.putObject("involvedObject").put("kind", MARKUP).put("name", MARKUP);
        event.put("reason", MARKUP).put("message", "Message " + MARKUP).put("type", "Warning");
        server.cluster.create(event);

        browser.open(server.uri("/ui").toString());
        logIn("wrong");
        browser.awaitText("The cluster does not accept this token.");
        checkView();
        logIn(ServerFixture.MASTER_TOKEN);
        browser.awaitText("Cause " + MARKUP);
        browser.awaitText("Message " + MARKUP);
        browser.awaitTrue("document.querySelector('.verdict.bad') && document.querySelector('[role=slider]')");
        assertThat(browser.evaluate("performance.getEntries().filter(file => file.name.includes('/ui/'))"
                                + ".reduce((sum, file) => sum + file.encodedBodySize, 0)")
                        .asInt())
                .isBetween(10_000, FIRST_SCREEN_BYTES);
        checkView();
        assertThat(browser.evaluate("(() => { try { document.createElement('p').innerHTML = '<b>' } catch (e) {"
                                + " return 'refused' } })()")
                        .asText())
                .isEqualTo("refused");

        browser.reload();
        browser.awaitText("Cause " + MARKUP);
        browser.click("Log out");
        browser.awaitText("Log in");
        assertThat(browser.evaluate("sessionStorage.length").asInt()).isZero();
    }

    @Test
    void aListFollowsChangesAlsoAfterALostConnection() throws Exception {
        server.cluster.create(pod("a"));
        try (BreakableLink link = new BreakableLink(server.server.port())) {
            browser.open("https://127.0.0.1:" + link.port() + "/ui/#/k/pods");
            logIn(ServerFixture.MASTER_TOKEN);
            awaitRows("a");
            ObjectNode odd = pod("b");
            odd.putObject("status").put("phase", "Phase " + MARKUP);
            server.cluster.create(odd);
            awaitRows("a", "b");
            browser.awaitText("Phase " + MARKUP);

            link.cut();
            browser.awaitText("No connection to the cluster");
            server.cluster.create(pod("c"));
            link.heal();
            awaitRows("a", "b", "c");
            browser.awaitTrue("!document.body.innerText.includes('No connection')");
            checkView();

            go("#/k/pods?sort=-Name");
            awaitRows("c", "b", "a");
            browser.fill("[aria-label=Labels]", "app in (a, c)");
            browser.press(KeyName.Enter);
            awaitRows("c", "a");
        }
    }

    @Test
    void drawsOnlyTheRowsInView() {
        for (int i = 0; i < 5000; i++) {
            server.cluster.create(Builders.pod("default", "pod-%04d".formatted(i)));
        }
        open("#/k/pods");
        browser.awaitTrue("document.querySelector('[aria-rowcount=\"5001\"]')");
        browser.evaluate("document.querySelector('.rows tbody a').focus()");
        browser.press(KeyName.End);
        awaitFocus("pod-4999");
        assertThat(browser.evaluate("document.querySelectorAll('tr').length").asInt())
                .isLessThan(100);
        awaitFocusInSight();
        browser.press(KeyName.Home);
        awaitFocus("pod-0000");
        awaitFocusInSight();
        browser.press(KeyName.End);
        awaitFocus("pod-4999");
        browser.fill("[aria-label=Search]", "pod-2345");
        awaitRows("pod-2345");
        browser.fill("[aria-label=Search]", "pod-");
        browser.awaitText("pod-0015");
    }

    /** Neither outside of the box nor under the heading. */
    private void awaitFocusInSight() {
        browser.awaitTrue("""
                (({x, y, height}) => document.elementFromPoint(x + 1, y + height / 2) === document.activeElement)(
                  document.activeElement.getBoundingClientRect())""");
    }

    @Test
    void theOverviewNotesAServiceWithoutPods() {
        ObjectNode service = Json.object().put("apiVersion", "v1").put("kind", "Service");
        service.putObject("metadata").put("name", "web").put("namespace", "default");
        service.withObject("/spec/selector").put("app", "wep");
        server.cluster.edit(
                server.cluster.put(service).key(),
                tree -> tree.withObject("/metadata").put("creationTimestamp", "2020-01-01T00:00:00Z"));
        open("#/");
        browser.awaitText("No active pod has the labels app=wep.");
        browser.awaitText("Nothing is wrong");
        checkView();
    }

    /** Tab goes to a list, arrows go through it, and a dialog gives the focus back. */
    @Test
    void worksByKeyboard() {
        for (String name : List.of("a", "b", "c")) {
            server.cluster.create(pod(name));
        }
        open("#/k/pods");
        awaitRows("a", "b", "c");
        tabTo("a");
        browser.press(KeyName.ArrowDown);
        awaitFocus("b");
        browser.press(KeyName.Enter);
        browser.awaitText("Summary");
        browser.awaitText("Delete");
        tabTo("Delete");
        browser.press(KeyName.Enter);
        browser.awaitText("Delete Pod default/b?");
        browser.press(KeyName.Escape);
        browser.awaitTrue("!document.querySelector('dialog[open]')");
        awaitFocus("Delete");

        go("#/map");
        browser.awaitTrue("document.querySelectorAll('[data-pod]').length === 3");
        tabTo("a");
        browser.press(KeyName.ArrowRight);
        awaitFocus("b");
        browser.press(KeyName.Tab);
        assertThat(focused()).isNotEqualTo("c");
        checkView();

        tabTo("Moment in the history");
        browser.press(KeyName.Home);
        browser.awaitText("The past");
        awaitFocus("Moment in the history");
        browser.press(KeyName.End);
        browser.awaitTrue("!document.body.innerText.includes('The past')");
        awaitFocus("Moment in the history");
    }

    private void tabTo(String name) {
        for (int i = 0; i < MAX_TABS && !focused().equals(name); i++) {
            browser.press(KeyName.Tab);
        }
        awaitFocus(name);
    }

    private void awaitFocus(String name) {
        Browser.patiently().untilAsserted(() -> assertThat(focused()).isEqualTo(name));
    }

    private String focused() {
        return browser.evaluate("(at => at.role === 'slider' ? at.ariaLabel : at.innerText)(document.activeElement)")
                .asText();
    }

    @Test
    void aUserWithFewRightsSeesThoseAndNoErrors() throws Exception {
        server.cluster.create(pod("web"));
        assertThat(server.post("/apis/rbac.authorization.k8s.io/v1/namespaces/default/roles", """
                {"metadata": {"name": "pods"},
                 "rules": [{"apiGroups": [""], "resources": ["pods"], "verbs": ["get", "list", "watch"]}]}""")
                        .statusCode())
                .isEqualTo(201);
        assertThat(server.post("/apis/rbac.authorization.k8s.io/v1/namespaces/default/rolebindings", """
                {"metadata": {"name": "bob"}, "roleRef": {"kind": "Role", "name": "pods"},
                 "subjects": [{"kind": "User", "name": "bob"}]}""")
                        .statusCode())
                .isEqualTo(201);
        browser.open(server.uri("/ui/").toString());
        logIn(ServerFixture.BOB_TOKEN);
        browser.awaitText("You may not list pods in all namespaces.");
        browser.fill("input#namespace", "default");
        browser.press(KeyName.Enter);
        browser.awaitText("Not all could be checked");
        browser.awaitText("You may not list Services, ");
        assertThat(browser.text()).doesNotContain("forbidden", "Secrets", "Changes", "Compare");
        browser.click("Pods");
        awaitRows("web");
        browser.click("web");
        browser.awaitText("busybox");
        assertThat(browser.text()).doesNotContain("forbidden", "Delete", "Terminal", "History");
        checkView();
    }
}
