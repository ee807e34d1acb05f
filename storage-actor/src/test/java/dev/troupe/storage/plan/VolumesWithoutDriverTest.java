package dev.troupe.storage.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import io.fabric8.kubernetes.api.model.Pod;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Pods with the volumes that the manual's page of fields lists as not started do not start. */
class VolumesWithoutDriverTest {
    private static final VolumeObjects NOTHING = (VolumeObjects) Proxy.newProxyInstance(
            VolumeObjects.class.getClassLoader(), new Class<?>[] {VolumeObjects.class}, (proxy, method, arguments) -> {
                throw new AssertionError("these volumes read no objects");
            });

    private static List<String> listed(String type) throws IOException {
        Matcher row = Pattern.compile("\\| `" + Pattern.quote(type) + "`: ([\\w, ]+) \\| not started \\|")
                .matcher(Files.readString(Path.of("..", "docs", "reference/fields.md")));
        assertThat(row.find()).as(type).isTrue();
        return List.of(row.group(1).split(", ", -1));
    }

    private static void assertFails(String volume, String why) {
        Pod pod = Json.as(
                Json.read(
                        "{\"metadata\":{\"name\":\"p\",\"namespace\":\"default\"},\"spec\":{\"volumes\":[{\"name\":\"v\","
                                + volume + "}],\"containers\":[{\"name\":\"c\"}]}}"),
                Pod.class);
        VolumePlan plan = new VolumePlan(pod, NOTHING);
        assertThatThrownBy(() -> plan.volume(pod.getSpec().getVolumes().getFirst()))
                .as(volume)
                .hasMessageContaining(why);
    }

    @Test
    void ofAPod() throws IOException {
        for (String source : listed("core.v1.Volume")) {
            assertFails('"' + source + "\":{}", "no volume plugin matched");
        }
    }

    @Test
    void ofAClaim() throws IOException {
        for (String source : listed("core.v1.PersistentVolumeSpec")) {
            ObjectNode volume = Json.object();
            volume.putObject("spec").putObject(source);
            assertThat(PersistentVolumeSource.find("v", volume)).as(source).isNull();
        }
    }

    @Test
    void ofHugePagesThatThePodDoesNotRequest() {
        assertFails("\"emptyDir\":{\"medium\":\"HugePages\"}", "there is no resource request for huge pages");
        assertFails("\"emptyDir\":{\"medium\":\"Tape\"}", "unknown storage medium \"Tape\"");
    }
}
