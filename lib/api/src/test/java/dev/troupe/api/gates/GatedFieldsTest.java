package dev.troupe.api.gates;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.api.Kinds;
import org.junit.jupiter.api.Test;

class GatedFieldsTest {
    private static final String SIGNAL =
            "{\"spec\":{\"containers\":[{\"name\":\"a\",\"lifecycle\":{\"stopSignal\":\"SIGUSR1\"}}]}}";

    private static ObjectNode dropped(String resource, String object) {
        ObjectNode next = (ObjectNode) Json.read(object);
        GatedFields.drop(Kinds.builtIn().get(resource), null, next);
        return next;
    }

    @Test
    void newObjectsLoseTheFields() {
        assertThat(dropped("pods", SIGNAL)).hasToString("{\"spec\":{\"containers\":[{\"name\":\"a\"}]}}");
        assertThat(dropped("leases.coordination.k8s.io", "{\"spec\":{\"strategy\":\"a\",\"holderIdentity\":\"b\"}}"))
                .hasToString("{\"spec\":{\"holderIdentity\":\"b\"}}");
        assertThat(
                        dropped(
                                "deployments.apps",
                                "{\"spec\":{\"template\":{\"spec\":{\"schedulingGroup\":{\"podGroupName\":\"a\"},\"nodeName\":\"b\"}}}}"))
                .hasToString("{\"spec\":{\"template\":{\"spec\":{\"nodeName\":\"b\"}}}}");
    }

    @Test
    void elementsOfListsStay() {
        assertThat(dropped("pods", "{\"spec\":{\"containers\":[{\"lifecycle\":{\"stopSignal\":\"SIGUSR1\"}}]}}"))
                .hasToString("{\"spec\":{\"containers\":[{}]}}");
    }

    @Test
    void whatUsesThemKeepsThem() {
        ObjectNode next = (ObjectNode) Json.read(SIGNAL);
        GatedFields.drop(Kinds.builtIn().get("pods"), Json.read(SIGNAL), next);
        assertThat(next).hasToString(SIGNAL);
    }

    @Test
    void oddTreesDoNoHarm() {
        assertThat(dropped("pods", "{\"spec\":{\"containers\":3,\"volumes\":[1,{\"projected\":[]}]},\"status\":null}"))
                .hasToString("{\"spec\":{\"containers\":3,\"volumes\":[1,{\"projected\":[]}]},\"status\":null}");
    }
}
