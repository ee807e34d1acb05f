package dev.troupe.service.adapter;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ConntrackSettingsTest {
    @Test
    void replacesOnlyTheKernelsDefaults(@TempDir Path settings) throws IOException {
        Path closeWait = Files.writeString(settings.resolve("nf_conntrack_tcp_timeout_close_wait"), "60\n");
        Path established = Files.writeString(settings.resolve("nf_conntrack_tcp_timeout_established"), "7200\n");
        Path liberal = Files.writeString(settings.resolve("nf_conntrack_tcp_be_liberal"), "0\n");
        new ConntrackSettings(settings).set();
        assertThat(liberal).hasContent("1");
        assertThat(closeWait).hasContent("3600");
        assertThat(established).hasContent("7200");
    }
}
