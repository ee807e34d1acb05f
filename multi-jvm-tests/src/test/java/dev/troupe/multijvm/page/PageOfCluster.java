package dev.troupe.multijvm.page;

import dev.troupe.multijvm.ClusterUnderTest;
import dev.troupe.multijvm.CommandLineOfTroupe;
import dev.troupe.testkit.Browser;
import java.io.IOException;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** A browser that is logged in to a cluster's web page through {@code troupe ui}. */
public final class PageOfCluster implements AutoCloseable {
    private static final Pattern LINK = Pattern.compile("http://\\S+");

    private final Process ui;
    private final Browser browser;

    private PageOfCluster(Process ui, Browser browser) {
        this.ui = ui;
        this.browser = browser;
    }

    /** Returns when the page shows its first screen. */
    public static PageOfCluster open(ClusterUnderTest cluster) throws IOException {
        PageOfCluster page = start(cluster);
        try {
            page.browser.open(page.link());
            page.browser.awaitText("Overview");
            return page;
        } catch (RuntimeException | AssertionError e) {
            page.close();
            throw e;
        }
    }

    private static PageOfCluster start(ClusterUnderTest cluster) throws IOException {
        String launcher = new CommandLineOfTroupe(cluster.directory())
                .home()
                .resolve("troupe")
                .toString();
        ProcessBuilder command = new ProcessBuilder(
                launcher, "ui", "--no-browser", "--dir", cluster.directory().toString());
        command.environment().put("TROUPE_BUILD", "no");
        Process ui = command.redirectErrorStream(true).start();
        try {
            return new PageOfCluster(ui, new Browser());
        } catch (IOException | RuntimeException e) {
            ui.destroy();
            throw e;
        }
    }

    private String link() {
        return ui.inputReader()
                .lines()
                .flatMap(line -> LINK.matcher(line).results())
                .map(MatchResult::group)
                .findFirst()
                .orElseThrow(() -> new AssertionError("troupe ui has ended without a link"));
    }

    public Browser browser() {
        return browser;
    }

    /** Follows a link within the page. */
    public void go(String route) {
        browser.evaluate("location.hash = " + Browser.quoted(route));
    }

    @Override
    public void close() throws IOException {
        try {
            browser.close();
        } finally {
            ui.destroy();
        }
    }
}
