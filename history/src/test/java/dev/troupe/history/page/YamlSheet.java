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

    /** Types over the first line that is this text after its indentation. */
    void replaceLine(String old, String typed) {
        String line = "[...%s?.children ?? []].find(one => one.textContent.trim() === %s)"
                .formatted(SHEET, Browser.quoted(old));
        browser.awaitTrue(SHEET + "?.isContentEditable && " + line);
        int indent = browser.evaluate("""
                { %s.focus();
                  const line = %s;
                  getSelection().selectAllChildren(line);
                  new Promise(done => requestAnimationFrame(() => setTimeout(done, 0, line.textContent.search(/\\S/)))) }""".formatted(SHEET, line)).asInt();
        browser.type(" ".repeat(indent) + typed);
        await(typed);
    }

    void undo() {
        browser.evaluate(
                SHEET + ".dispatchEvent(new KeyboardEvent('keydown', {key: 'z', ctrlKey: true, cancelable: true}))");
    }

    /** Confirms the review too. */
    void save() {
        browser.click("Review and save");
        browser.click("Save");
        browser.awaitText("Saved.");
    }
}
