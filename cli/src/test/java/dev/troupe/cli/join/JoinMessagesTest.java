package dev.troupe.cli.join;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.protocol.join.JoinRequest;
import dev.troupe.protocol.join.NodeCredentials;
import dev.troupe.protocol.node.ClusterVersion;
import dev.troupe.testkit.HttpMessages;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A machine can join a cluster of another version. */
class JoinMessagesTest {
    @Test
    void readsAndWritesTheRequest() {
        JsonNode sample = HttpMessages.sample("joinRequest");
        JoinRequest request = JoinRequest.read(sample);
        assertThat(request)
                .isEqualTo(new JoinRequest(
                        "w1",
                        List.of(JoinRequest.CONTROL, JoinRequest.WORKER),
                        List.of("192.0.2.7"),
                        "-----BEGIN CERTIFICATE REQUEST-----",
                        "",
                        "",
                        ClusterVersion.UNDECLARED));

        JoinRequest present = new JoinRequest("w1", request.roles(), request.addresses(), request.certificateRequest());
        assertThat(present.toJson())
                .isEqualTo(((ObjectNode) sample).put("clusterVersion", ClusterVersion.CURRENT.number()));
        assertThat(JoinRequest.read(present.toJson())).isEqualTo(present);
    }

    @Test
    void readsAndWritesTheAnswer() {
        JsonNode sample = HttpMessages.sample("joinAnswer");
        NodeCredentials credentials = NodeCredentials.read(sample);
        assertThat(credentials.network().announcedAddress()).isEqualTo("192.0.2.100");
        assertThat(credentials.control())
                .isEqualTo(new NodeCredentials.Control(
                        "-----BEGIN PRIVATE KEY-----", "jdbc:postgresql://192.0.2.1/troupe", "troupe", "p"));
        assertThat(credentials.toJson()).isEqualTo(sample);
    }

    @Test
    void aWorkerReceivesNoSecretsOfTheControlPlane() {
        ObjectNode sample = (ObjectNode) HttpMessages.sample("joinAnswer");
        sample.remove("control");
        assertThat(NodeCredentials.read(sample).control()).isNull();
    }
}
