package dev.troupe.multijvm.examples;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class PageCommandTest {
    @Test
    void takesCommandsFromConsoleBlocksOnly() {
        assertThat(PageCommand.allOf("""
                        ```sh
                        $ other
                        ```
                        ```console
                        $ cat <<EOF
                        $ text
                        EOF
                        text
                        $ true
                        ```
                        """))
                .containsExactly(new PageCommand("cat <<EOF\n$ text\nEOF", "text\n"), new PageCommand("true", ""));
    }

    @Test
    void ignoresOnlyWhatVaries() {
        PageCommand pods = new PageCommand("", "web-7c9d6b5f48-8xk2p   1/1   Running   2s\n");
        assertThat(pods.shows("web-5d4f8b9c6-q4wzn 1/1 Running 1m3s")).isTrue();
        assertThat(pods.shows("web-5d4f8b9c6-q4wzn 0/1 Running 2s")).isFalse();
        assertThat(pods.shows("web-5d4f8b9c6-q4wzn 1/1 Running 2s\nmore")).isFalse();
        assertThat(pods.shows("")).isFalse();

        PageCommand change = new PageCommand("", "17  2026-11-25T15:00:00.123Z  alice  replicas 1 → 3\n");
        assertThat(change.shows("230  2027-01-02T03:04:05Z  alice  replicas 1 → 3"))
                .isTrue();
        assertThat(change.shows("230  2027-01-02T03:04:05Z  bob  replicas 1 → 3"))
                .isFalse();
        assertThat(change.shows("230  2027-01-02T03:04:05Z  alice  replicas 1 → 4"))
                .isFalse();
    }

    @Test
    void anEllipsisStandsForTextOrLines() {
        PageCommand command = new PageCommand("", "…\nready (… s)\n");
        assertThat(command.shows("ready (5.2 s)\n")).isTrue();
        assertThat(command.shows("one\ntwo\nready (5.2 s)\n")).isTrue();
        assertThat(command.shows("ready (5.2\n s)\n")).isFalse();
        assertThat(new PageCommand("", "").shows("a warning\n")).isFalse();
    }
}
