package dev.troupe.history.page;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.testkit.Browser;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Objects;

/** Whether people can use a page with a screen reader, and read its colours: the rules of axe-core. */
final class Accessibility {
    /** The colours are all that differs in the dark, and the rules for them are a part of all rules. */
    private static final String COLOURS = "{runOnly: ['color-contrast']}";

    private static final String RULES = rules();

    private Accessibility() {}

    /** Checks what the browser shows now, in light and in dark. */
    static void check(Browser browser) {
        if (!browser.evaluate("'axe' in window").asBoolean()) {
            browser.evaluate(RULES);
        }
        // The page dims a view while it reads another point in time.
        browser.awaitTrue("document.querySelector('[aria-busy=true]') === null");
        browser.prefer("dark");
        check(browser, COLOURS);
        browser.prefer("light");
        check(browser, "{}");
    }

    private static void check(Browser browser, String options) {
        // A colour that is still changing has no contrast to rely on.
        browser.awaitTrue("!document.getAnimations().some(one => one instanceof CSSTransition)");
        String found = browser.evaluate("axe.run(document, " + options + ").then(result => result.violations.flatMap("
                        + "rule => rule.nodes.map(node => rule.help + ': ' + node.html + ' ' + node.failureSummary))"
                        + ".join('\\n'))")
                .asText();
        assertThat(found).isEmpty();
    }

    private static String rules() {
        try (InputStream script = Accessibility.class.getResourceAsStream("/axe.min.js")) {
            return new String(Objects.requireNonNull(script).readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
