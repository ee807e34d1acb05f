package dev.troupe.apiserver.proxy;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Random;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class HtmlLinksTest {
    private static final String PREFIX = "/api/v1/namespaces/default/pods/web/proxy";
    private static final List<String> SELVES = List.of("10.0.0.7:80", "10.0.0.7", "api:6443");

    private static final String PAGE = """
            <!DOCTYPE html><HTML manifest="/m"><head><title><a href="/title"></title>
            <!-- <a href="/comment"> --><link rel=stylesheet href=/style.css><script src='/a.js'>x='<a href="/in">'</script >
            <body background = "/b.png" class="/no">ü 1 < 2 <a\thref="/x?a=1&amp;b=2#c" title="a>b">é</a><a href=rel/x>
            <img alt="<a href='/alt'>" src="//10.0.0.7/i.png"/><form action="/send"><a href="http://elsewhere/x"></a>
            </form><a href="">empty</a><a href>none</a></body></HTML><a href="/cut
            """;

    private static final String CHANGED = """
            <!DOCTYPE html><HTML manifest="@/m"><head><title><a href="/title"></title>
            <!-- <a href="/comment"> --><link rel=stylesheet href=@/style.css><script src='@/a.js'>x='<a href="/in">'</script >
            <body background = "@/b.png" class="/no">ü 1 < 2 <a\thref="@/x?a=1&amp;b=2#c" title="a>b">é</a><a href=rel/x>
            <img alt="<a href='/alt'>" src="@/i.png"/><form action="@/send"><a href="http://elsewhere/x"></a>
            </form><a href="">empty</a><a href>none</a></body></HTML><a href="/cut
            """.replace("@", PREFIX);

    private static HtmlLinks links() {
        return new HtmlLinks(link -> Redirects.below(PREFIX, link, SELVES));
    }

    @Test
    void changesTheSameLinksHoweverThePageComes() {
        byte[] page = PAGE.getBytes(StandardCharsets.UTF_8);
        long seed = Long.getLong("troupe.random.seed", 1);
        Random random = new Random(seed);
        for (int maxChunk : new int[] {page.length, 1, 2, 7, 60}) {
            HtmlLinks links = links();
            ByteArrayOutputStream out = new ByteArrayOutputStream();
            for (int at = 0; at < page.length; ) {
                int length = Math.min(page.length - at, maxChunk < 3 ? maxChunk : 1 + random.nextInt(maxChunk));
                byte[] chunk = new byte[length];
                System.arraycopy(page, at, chunk, 0, length);
                out.writeBytes(links.next(chunk));
                at += length;
            }
            out.writeBytes(links.end());
            assertThat(out.toString(StandardCharsets.UTF_8))
                    .as("at most %d, seed %d", maxChunk, seed)
                    .isEqualTo(CHANGED);
        }
    }

    @Test
    void unpacksWhatIsPacked() throws IOException {
        for (String encoding : List.of("gzip", "deflate")) {
            ByteArrayOutputStream packed = new ByteArrayOutputStream();
            try (var out = encoding.equals("gzip") ? new GZIPOutputStream(packed) : new DeflaterOutputStream(packed)) {
                out.write(PAGE.getBytes(StandardCharsets.UTF_8));
            }
            Unzipped unzipped = new Unzipped(encoding, links());
            ByteArrayOutputStream out = new ByteArrayOutputStream();
            for (byte each : packed.toByteArray()) {
                out.writeBytes(unzipped.next(new byte[] {each}));
            }
            out.writeBytes(unzipped.end());
            assertThat(out.toString(StandardCharsets.UTF_8)).isEqualTo(CHANGED);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "/x, @/x",
        "/, @/",
        "x, x",
        "#x, #x",
        "?x=http://api:6443/y, ?x=http://api:6443/y",
        "/y?x=http://a/, @/y?x=http://a/",
        "http://10.0.0.7:80/x, @/x",
        "http://10.0.0.7:81/x, http://10.0.0.7:81/x",
        "https://api:6443/x y, @/x y",
        "//api:6443/x, @/x",
        "http://api:6443, http://api:6443",
        "mailto:a@b, mailto:a@b",
        "@/x, @/x",
        "@, @",
        "@x, @@x",
    })
    void keepsLinksBelowTheProxy(String link, String below) {
        boolean mail = link.startsWith("mailto");
        assertThat(Redirects.below(PREFIX, mail ? link : link.replace("@", PREFIX), SELVES))
                .isEqualTo(mail ? below : below.replace("@", PREFIX));
    }
}
