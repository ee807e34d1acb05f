package dev.troupe.service.strategy;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import org.junit.jupiter.api.Test;

class IpFamiliesTest {
    private static ObjectNode headless() {
        return Json.object().put("clusterIP", "None");
    }

    private static String families(ObjectNode spec) {
        IpFamilies.complete(spec);
        return Json.text(spec, "ipFamilyPolicy") + Json.texts(spec.path("ipFamilies"));
    }

    @Test
    void aHeadlessServiceHasBothFamiliesUntilItGetsASelector() {
        ObjectNode before = headless();
        assertThat(families(before)).isEqualTo("RequireDualStack[IPv4, IPv6]");

        ObjectNode after = before.deepCopy();
        after.putObject("selector").put("a", "b");
        IpFamilies.update(before, after);
        assertThat(families(after)).isEqualTo("SingleStack[IPv4]");
    }

    @Test
    void anUpdateWithoutAPolicyKeepsTheStoredOne() {
        ObjectNode before = headless().put("ipFamilyPolicy", "SingleStack");
        assertThat(families(before)).isEqualTo("SingleStack[IPv4]");

        ObjectNode after = headless();
        IpFamilies.update(before, after);
        assertThat(families(after)).isEqualTo("SingleStack[IPv4]");
    }
}
