package dev.troupe.expression.device;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.expression.cost.CostBudget;
import org.junit.jupiter.api.Test;

class DeviceSelectorsTest {
    private static boolean matches(String expression) {
        ObjectNode device = Json.object();
        ObjectNode attributes = device.putObject("attributes");
        attributes.putObject("model").put("string", "a100");
        attributes.putObject("healthy").put("bool", true);
        attributes.putObject("firmware").put("version", "1.10.0");
        attributes.putObject("pci.example.com/bus").put("int", 3);
        device.putObject("capacity").putObject("memory").put("value", "40Gi");
        return DeviceSelectors.compile(expression)
                .matches(new DeviceInput("gpu.example.com", device), CostBudget.ofRules());
    }

    @Test
    void readsAttributesAndCapacitiesByDomain() {
        assertThat(matches("""
                device.driver == 'gpu.example.com' && !device.allowMultipleAllocations
                && device.attributes['pci.example.com'].bus == 3
                && device.capacity['gpu.example.com'].memory.compareTo(quantity('32Gi')) > 0
                && cel.bind(gpu, device.attributes['gpu.example.com'],
                     gpu.model == 'a100' && gpu.firmware.isGreaterThan(semver('1.9.0')))""")).isTrue();
        assertThat(matches("device.attributes['gpu.example.com'].healthy")).isTrue();
        assertThat(matches("device.attributes['gpu.example.com'].model == 'h100'"))
                .isFalse();
    }

    @Test
    void anUnknownDomainIsEmpty() {
        assertThat(matches("has(device.attributes['other.com'].model)")).isFalse();
        assertThat(matches("'other.com' in device.attributes")).isFalse();
        assertThat(matches("'pci.example.com' in device.attributes && 2 in [1, 2]"))
                .isTrue();
        assertThat(matches("device.attributes['other.com'].?healthy.orValue(true)"))
                .isTrue();
        assertThatThrownBy(() -> matches("device.attributes['other.com'].healthy"))
                .hasMessage("no such key: healthy");
    }

    @Test
    void refusesWrongExpressions() {
        assertThatThrownBy(() -> DeviceSelectors.compile("device.colour == 'red'"))
                .hasMessageStartingWith("compilation failed: ")
                .hasMessageContaining("undefined field 'colour'");
        assertThatThrownBy(() -> DeviceSelectors.compile("device.driver"))
                .hasMessage("must evaluate to bool or the unknown type, not string");
        assertThatThrownBy(() -> matches("device.attributes['gpu.example.com'].model"))
                .hasMessageContaining("could not be converted to bool");
    }

    @Test
    void stopsAnExpensiveExpression() {
        assertThatThrownBy(() -> matches("lists.range(5000).map(a, lists.range(5000)).size() > 0"))
                .hasMessage("operation cancelled: actual cost limit exceeded");
    }
}
