package dev.troupe.apicommands.advice;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import com.fasterxml.jackson.databind.node.TextNode;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.protocol.object.StoredObject;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class UsageReaderTest {
    private final List<StoredObject> workloads = IntStream.range(0, 30)
            .mapToObj(i -> StoredObject.of(
                    new ResourceKey(Resources.DEPLOYMENTS, "shop", "app-" + i),
                    Json.object().set("metadata", Json.object())))
            .toList();

    @ParameterizedTest
    @CsvSource({"100, 2", "7, 5", "1, 30"})
    void asksAgainForTheObjectsThatAnAnswerLacks(int answersARequest, int expectedRequests) throws IOException {
        AtomicInteger requests = new AtomicInteger();
        UsageReader reader = new UsageReader((parameters, each) -> {
            requests.incrementAndGet();
            parameters.stream()
                    .filter(parameter -> parameter.getKey().equals("object"))
                    .limit(answersARequest)
                    .forEach(object -> each.accept(TextNode.valueOf(object.getValue())));
        });
        assertThat(reader.ofWorkloads(workloads))
                .hasSize(30)
                .allSatisfy((key, answer) -> assertThat(answer.asText()).isEqualTo("deployments.apps/" + key.name()));
        assertThat(requests).hasValue(expectedRequests);
    }

    @Test
    void givesUpAfterAnEmptyAnswer() {
        assertThatIOException().isThrownBy(() -> new UsageReader((_, _) -> {}).ofWorkloads(workloads));
    }
}
