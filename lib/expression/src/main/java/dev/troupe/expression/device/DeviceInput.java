package dev.troupe.expression.device;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.collect.ForwardingMap;
import dev.cel.runtime.CelVariableResolver;
import dev.troupe.api.Failures;
import dev.troupe.api.quantity.Quantity;
import dev.troupe.expression.KubernetesFunctions;
import dev.troupe.expression.admission.ExpressionException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A device of a ResourceSlice as the variable {@code device}. */
public final class DeviceInput implements CelVariableResolver {
    private final Map<String, Object> fields;

    /**
     * @param device an element of the slice's {@code spec.devices}
     * @throws ExpressionException if a version or a quantity cannot be parsed
     */
    public DeviceInput(String driver, JsonNode device) {
        this.fields = Map.of(
                "driver",
                driver,
                "allowMultipleAllocations",
                device.path("allowMultipleAllocations").asBoolean(),
                "attributes",
                new Domains(driver, device.path("attributes"), DeviceInput::attribute),
                "capacity",
                new Domains(driver, device.path("capacity"), DeviceInput::capacity));
    }

    @Override
    public Optional<Object> find(String name) {
        return name.equals("device") ? Optional.of(fields) : Optional.empty();
    }

    /** The value itself, or only the domains that the device has. */
    static Object withoutDefaults(Object value) {
        return value instanceof Domains all ? all.domains : value;
    }

    private static Object capacity(JsonNode capacity) {
        return Quantity.parse(capacity.path("value").asText());
    }

    private static Object attribute(JsonNode attribute) {
        if (attribute.has("int")) {
            return attribute.path("int").asLong();
        }
        if (attribute.has("bool")) {
            return attribute.path("bool").asBoolean();
        }
        if (attribute.has("version")) {
            return KubernetesFunctions.semver(attribute.path("version").asText());
        }
        return attribute.path("string").asText();
    }

    /** Values by domain and name. An unknown domain has no values, so that one selector can serve several drivers. */
    private static final class Domains extends ForwardingMap<String, Map<String, Object>> {
        private final Map<String, Map<String, Object>> domains = new HashMap<>();

        Domains(String driver, JsonNode byName, Function<JsonNode, Object> value) {
            for (Map.Entry<String, JsonNode> entry : byName.properties()) {
                String name = entry.getKey();
                int slash = name.indexOf('/');
                try {
                    domains.computeIfAbsent(slash < 0 ? driver : name.substring(0, slash), missing -> new HashMap<>())
                            .put(name.substring(slash + 1), value.apply(entry.getValue()));
                } catch (IllegalArgumentException e) {
                    throw new ExpressionException("attribute " + name + ": " + Failures.text(e));
                }
            }
        }

        @Override
        protected Map<String, Map<String, Object>> delegate() {
            return domains;
        }

        @Override
        public Map<String, Object> get(@Nullable Object domain) {
            return domains.getOrDefault(domain, Map.of());
        }
    }
}
