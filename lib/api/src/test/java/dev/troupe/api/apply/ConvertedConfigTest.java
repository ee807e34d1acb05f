package dev.troupe.api.apply;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.api.schema.Schema;
import dev.troupe.api.schema.Schemas;
import java.util.Objects;
import org.junit.jupiter.api.Test;

final class ConvertedConfigTest {
    private static final Schema POD = Objects.requireNonNull(Schemas.builtIn().find("io.k8s.api.core.v1.Pod"));

    private static ObjectNode pod(String more) {
        return (ObjectNode) Json.read(("{'apiVersion':'v1','kind':'Pod'," + more + "}").replace('\'', '"'));
    }

    private static final ObjectNode CONFIG = pod("'metadata':{'name':'p','labels':{'a':'1'}},"
            + "'spec':{'containers':[{'name':'web','image':'nginx'}],'hostNetwork':false}");
    private static final ObjectNode WITH = pod("'metadata':{'name':'p','labels':{'a':'1','b':'2'},'uid':'x'},"
            + "'spec':{'containers':[{'name':'log','image':'tail'},{'name':'web','image':'nginx','tty':true}],"
            + "'hostNetwork':false,'nodeName':'n'}");

    @Test
    void removesTheFieldsOfAConfiguration() {
        assertThat(ConvertedConfig.without(WITH, CONFIG, POD))
                .isEqualTo(pod("'metadata':{'name':'p','labels':{'b':'2'},'uid':'x'},"
                        + "'spec':{'containers':[{'name':'log','image':'tail'},{'name':'web','tty':true}],"
                        + "'nodeName':'n'}"));
    }

    @Test
    void findsAConfigurationAgain() {
        ObjectNode without = ConvertedConfig.without(WITH, CONFIG, POD);
        assertThat(ConvertedConfig.difference(WITH, without, CONFIG, POD)).isEqualTo(CONFIG);
    }

    /** A conversion may fill empty fields with the values that the configuration has. */
    @Test
    void aValueThatIsAlsoADefaultBelongsToTheConfiguration() {
        assertThat(ConvertedConfig.difference(WITH, WITH, CONFIG, POD)).isEqualTo(CONFIG);
    }
}
