package dev.troupe.history.page;

import dev.troupe.testkit.Browser;

/** The page's field for YAML. It draws only the lines in view, so the texts of tests must be short. */
record YamlSheet(Browser browser) {
    private static final String SHEET =
            "document.querySelector('.yaml-field')?.shadowRoot?.querySelector('.cm-content')";

    String text() {
        return browser.evaluate("[...%s?.children ?? []].map(line => line.textContent).join('\\n')".formatted(SHEET))
                .asText();
    }

    void await(String part) {
        Browser.patiently().until(this::text, shown -> shown.contains(part));
    }

    /** Selects the whole text, and pastes over it. */
    void typeAnew(String text) {
        browser.awaitTrue(SHEET + "?.isContentEditable && " + SHEET + ".textContent !== ''");
        browser.evaluate("""
                { const sheet = %s, pasted = new DataTransfer();
                  pasted.setData('text/plain', %s);
                  sheet.focus();
                  sheet.dispatchEvent(new KeyboardEvent('keydown', {key: 'a', ctrlKey: true, cancelable: true}));
                  sheet.dispatchEvent(new ClipboardEvent('paste', {clipboardData: pasted, cancelable: true})) }""".formatted(SHEET, Browser.quoted(text)));
        await(text.strip().lines().toList().getLast());
    }
}
