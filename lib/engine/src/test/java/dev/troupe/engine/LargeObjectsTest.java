package dev.troupe.engine;

import static dev.troupe.engine.Decisions.NOW;
import static dev.troupe.engine.Decisions.OPTIONS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.ApiException;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.engine.pod.PodStrategy;
import dev.troupe.protocol.object.ObjectHeader;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.object.WriteRequest;
import dev.troupe.protocol.object.WriteRequest.PatchType;
import java.nio.charset.StandardCharsets;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The time for a write grows no faster than its object, and its answer stays small. */
class LargeObjectsTest {
    private static final ResourceKey KEY = new ResourceKey("pods", "default", "large");
    private static final String CONTAINER = "'containers':[{'name':'c','image':'i'}]";
    private static final int ITEMS = 1600;

    private final ObjectEngine engine = Decisions.engine("pods", new PodStrategy());

    /** @param spec has an item between angle brackets, which is repeated with its number in place of {@code #} */
    private static ObjectNode pod(String spec, int items) {
        String[] parts = spec.split("[<>]", -1);
        String list = IntStream.rangeClosed(1, items)
                .mapToObj(i -> parts[1].replace("#", Integer.toString(i)))
                .collect(Collectors.joining(","));
        return (ObjectNode)
                Json.read(("{'apiVersion':'v1','kind':'Pod','metadata':{'name':'large','namespace':'default'},'spec':{"
                                + parts[0] + list + parts[2] + "}}")
                        .replace('\'', '"'));
    }

    private Decision create(ObjectNode pod) {
        return engine.decide(null, new WriteRequest.Create(KEY, pod.deepCopy(), OPTIONS), NOW);
    }

    private void writeInEveryWay(ObjectNode pod) {
        StoredObject stored = Decisions.committed(create(pod), 1);
        ObjectNode labelled = stored.tree();
        Json.child(Json.child(labelled, "metadata"), "labels").put("a", "b");
        engine.decide(stored, new WriteRequest.Update(KEY, "", labelled, OPTIONS), NOW);
        Json.child(labelled, "metadata").remove("managedFields");
        byte[] whole = Json.write(labelled);
        byte[] operations = "[{\"op\":\"add\",\"path\":\"/metadata/labels\",\"value\":{\"a\":\"b\"}}]"
                .getBytes(StandardCharsets.UTF_8);
        for (PatchType type : PatchType.values()) {
            engine.decide(
                    stored,
                    new WriteRequest.Patch(KEY, "", type, type == PatchType.JSON ? operations : whole, OPTIONS),
                    NOW);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "'containers':[{'name':'c','image':'i','env':[<{'name':'E#'}>]}]",
                "'containers':[{'name':'c','image':'i','ports':[<{'containerPort':#}>]}]",
                CONTAINER + ",'runtimeClassName':'r','tolerations':[<{'key':'k#','operator':'Exists'}>]",
                CONTAINER + ",'volumes':[{'name':'v','secret':{'secretName':'s','items':[<{'key':'k','path':'p#'}>]}}]"
            })
    void writesOfALongListTakeLinearTime(String spec) {
        double growth = Growth.of(ITEMS, items -> {
            ObjectNode pod = pod(spec, items);
            return () -> writeInEveryWay(pod);
        });
        assertThat(growth).isLessThan(Growth.TOLERATED);
    }

    /** Short keys have few different hash codes. */
    @Test
    void aHeaderWithManyShortLabelsTakesLinearTime() {
        double growth = Growth.of(16_000, items -> {
            ObjectNode object = Json.object();
            ObjectNode labels = object.putObject("metadata").putObject("labels");
            IntStream.range(0, items).forEach(i -> labels.put(Integer.toString(i, Character.MAX_RADIX), ""));
            return () -> ObjectHeader.of(object);
        });
        assertThat(growth).isLessThan(Growth.TOLERATED);
    }

    @Test
    void aRefusalHasOnlyTheFirstOfVeryManyErrors() {
        ApiException refusal =
                catchThrowableOfType(ApiException.class, () -> create(pod("'containers':[<{}>]", 20_000)));

        assertThat(refusal.code()).isEqualTo(422);
        assertThat(refusal.causes().getFirst().field()).isEqualTo("spec.containers[0].name");
        assertThat(Json.write(refusal.toStatus()).length).isLessThan(300_000);
    }

    @Test
    void anAnswerHasOnlyTheFirstOfVeryManyWarnings() {
        Decision.Persist created =
                (Decision.Persist) create(pod("'containers':[{'name':'c','image':'i','env':[<{'name':'E'}>]}]", 5000));

        assertThat(created.answer().warnings()).hasSizeBetween(100, 1000);
    }
}
