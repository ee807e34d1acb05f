package dev.troupe.placement.device;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.Json;
import dev.troupe.protocol.object.StoredObject;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;

/**
 * A DeviceClass.
 *
 * @param config as in the API
 * @param extendedResource the name under which pods get its devices without a claim; empty for none
 */
record DeviceClass(String name, List<String> selectors, JsonNode config, String extendedResource, Instant created) {
    /** With the name of a class after it, an extended resource that every class serves. */
    static final String IMPLICIT_RESOURCE = "deviceclass.resource.kubernetes.io/";

    /** Of several classes for one extended resource, the first in this order serves it. */
    static final Comparator<DeviceClass> PRECEDENCE =
            Comparator.comparing(DeviceClass::created).reversed().thenComparing(DeviceClass::name);

    static DeviceClass of(StoredObject object) {
        JsonNode spec = object.view().path("spec");
        return new DeviceClass(
                object.key().name(),
                DeviceRequest.expressions(spec.path("selectors")),
                spec.path("config"),
                Json.text(spec, "extendedResourceName"),
                Objects.requireNonNullElse(object.metadata().creationTimestamp(), Instant.EPOCH));
    }
}
