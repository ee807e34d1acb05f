package dev.troupe.cluster.membership;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.cbor.databind.CBORMapper;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dev.troupe.protocol.WireMessage;
import dev.troupe.rules.ProductClasses;
import java.io.IOException;
import java.io.InputStream;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.serialization.Serialization;
import org.apache.pekko.serialization.SerializationExtension;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The messages between nodes, in the format that other versions use: one of each in {@code messages/}. */
class MessagesTest {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final ObjectMapper CBOR = new CBORMapper();
    private static final Config NAMES =
            ConfigFactory.parseResources("application.conf").getConfig("troupe.messages");

    private static ActorSystem<Void> actors;
    private static Serialization serialization;

    @BeforeAll
    static void start() {
        Config config = ConfigFactory.parseString("pekko.actor.provider = local")
                .withFallback(ConfigFactory.parseResources("application.conf"))
                .withFallback(ConfigFactory.defaultReference())
                .resolve();
        actors = ActorSystem.create(Behaviors.empty(), "troupe", config);
        serialization = SerializationExtension.get(actors);
    }

    @AfterAll
    static void stop() {
        actors.terminate();
    }

    @Test
    void readsAndWritesOneOfEachAsEarlierVersionsDo() throws IOException {
        JsonNode samples = samples("1.json");
        assertThat(samples.propertyStream().map(java.util.Map.Entry::getKey))
                .containsExactlyInAnyOrderElementsOf(NAMES.root().keySet());
        for (var sample : samples.properties()) {
            Object message = read(CBOR.writeValueAsBytes(sample.getValue()), sample.getKey());
            MessageSerializer serializer = (MessageSerializer) serialization.findSerializerFor(message);
            assertThat(serializer.manifest(message)).isEqualTo(sample.getKey());
            JsonNode written = CBOR.readTree(serialization.serialize(message).get());
            assertThat(JSON.readTree(written.toString())).as(sample.getKey()).isEqualTo(sample.getValue());
        }
    }

    /** Each request to write, with and without the decision of webhooks and policies. */
    @Test
    void readsAndWritesEachKindOfWrite() throws IOException {
        for (JsonNode write : samples("object-write-1.json")) {
            Object message = read(CBOR.writeValueAsBytes(write), "object-write");
            JsonNode written = CBOR.readTree(serialization.serialize(message).get());
            assertThat(JSON.readTree(written.toString())).isEqualTo(write);
        }
    }

    /** Otherwise the receiver would drop the message, and the client would wait for its timeout. */
    @Test
    void aRequestThatIsToBeRefusedReachesItsEntity() throws IOException {
        ObjectNode write = sampleCreate();
        write.withObject("/request/object").put("k".repeat(60_000), 1);

        Object message = read(CBOR.writeValueAsBytes(write), "object-write");

        assertThat(serialization.serialize(message).get()).hasSizeGreaterThan(60_000);
    }

    @Test
    void aWriteCarriesWhatItsSenderCannotRead() throws IOException {
        ObjectNode write = sampleCreate();
        write.putArray("unreadable").add(write.at("/request/key"));

        Object message = read(CBOR.writeValueAsBytes(write), "object-write");

        assertThat(JSON.readTree(
                        CBOR.readTree(serialization.serialize(message).get()).toString()))
                .isEqualTo(write);
    }

    private static ObjectNode sampleCreate() throws IOException {
        return (ObjectNode) samples("object-write-1.json")
                .valueStream()
                .filter(each -> each.at("/request/@type").asText().equals("create"))
                .findFirst()
                .orElseThrow();
    }

    /** Earlier versions ignore the object as it was before admission, as they do any field that they do not know. */
    @Test
    void aCreateCarriesTheObjectAsItWasSent() throws IOException {
        ObjectNode write = sampleCreate();
        write.withObject("/request/sent").put("kind", "Pod");
        ObjectNode later = write.deepCopy();
        later.withObject("/request").put("ofTomorrow", true);
        Object message = read(CBOR.writeValueAsBytes(later), "object-write");
        JsonNode written = CBOR.readTree(serialization.serialize(message).get());
        assertThat(JSON.readTree(written.toString())).isEqualTo(write);
    }

    /** To earlier versions the cause is an unknown field of the origin, as "ofTomorrow" is to this one. */
    @Test
    void aWriteCarriesItsCause() throws IOException {
        ObjectNode write = (ObjectNode) samples("object-write-1.json").get(0);
        write.withObject("/request/options/origin/cause")
                .put("reason", "of-tomorrow")
                .put("revision", 7)
                .put("note", "");
        ObjectNode later = write.deepCopy();
        later.withObject("/request/options/origin/ofTomorrow").put("reason", "more");

        Object message = read(CBOR.writeValueAsBytes(later), "object-write");

        JsonNode written = CBOR.readTree(serialization.serialize(message).get());
        assertThat(JSON.readTree(written.toString())).isEqualTo(write);
    }

    @Test
    void aWriteCarriesThatItIsDecided() throws IOException {
        ObjectNode write = (ObjectNode) samples("object-write-1.json").get(0);
        ObjectNode options = write.withObject("/request/options").put("version", "v2");
        options.putObject("decided").put("verb", "apply").put("subresource", "status");
        ObjectNode later = write.deepCopy();
        later.withObject("/request/options").put("ofTomorrow", true);

        Object message = read(CBOR.writeValueAsBytes(later), "object-write");

        JsonNode written = CBOR.readTree(serialization.serialize(message).get());
        assertThat(JSON.readTree(written.toString())).isEqualTo(write);
    }

    @Test
    @Tag("thorough")
    void everyMessageHasAName() {
        Set<String> messages = ProductClasses.ALL.stream()
                .filter(type -> type.isAssignableTo(WireMessage.class))
                .filter(type -> !type.getModifiers().contains(JavaModifier.ABSTRACT))
                .map(JavaClass::getName)
                .collect(Collectors.toSet());
        assertThat(NAMES.root().unwrapped().values()).containsExactlyInAnyOrderElementsOf(messages);
    }

    @Test
    void namesTheMessageOfANewerVersionThatItDoesNotKnow() {
        assertThatThrownBy(() -> read(new byte[0], "of-tomorrow"))
                .hasMessageContaining("of-tomorrow")
                .hasMessageContaining("another version");
    }

    private static Object read(byte[] bytes, String name) {
        return serialization
                .deserialize(bytes, MessageSerializer.IDENTIFIER, name)
                .get();
    }

    private static JsonNode samples(String name) throws IOException {
        try (InputStream file = MessagesTest.class.getResourceAsStream("/messages/" + name)) {
            return JSON.readTree(file);
        }
    }
}
