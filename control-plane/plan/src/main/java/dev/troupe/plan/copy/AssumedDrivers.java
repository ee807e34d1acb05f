package dev.troupe.plan.copy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Conditions;
import dev.troupe.api.Failures;
import dev.troupe.api.Json;
import dev.troupe.api.Resources;
import dev.troupe.controller.ObjectWriter;
import dev.troupe.protocol.controller.EventRecorder;
import dev.troupe.protocol.feed.Change;
import dev.troupe.protocol.feed.ChangeFeed;
import dev.troupe.protocol.feed.FeedFilter;
import dev.troupe.protocol.object.ObjectClient;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.object.WriteOptions;
import dev.troupe.protocol.object.WriteRequest;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/** Stands in for the drivers of devices: they report at once the binding conditions for which the scheduler waits. */
final class AssumedDrivers {
    private AssumedDrivers() {}

    static void start(ObjectClient entities, ChangeFeed feed, SimulatedTime time, EventRecorder events) {
        FeedFilter attaching =
                FeedFilter.of(Resources.RESOURCE_CLAIMS).matching(claim -> claim.mentions("\"bindingConditions\":["));
        feed.follow(attaching, change -> {
            StoredObject claim = change.object();
            if (change.type() == Change.Type.ADDED) {
                time.after(
                        Duration.ofSeconds(1),
                        () -> entities.write(report(claim, time.instant())).whenComplete((_, failure) -> {
                            if (failure != null && !ObjectWriter.isExpected(failure)) {
                                events.record(
                                        claim, "", "Warning", "DeviceBindingFailed", Failures.text(failure), "driver");
                            }
                        }));
            }
        });
    }

    private static WriteRequest report(StoredObject claim, Instant now) {
        ObjectNode patch = Json.object();
        ArrayNode devices = patch.putObject("status").putArray("devices");
        for (JsonNode result : claim.tree().at("/status/allocation/devices/results")) {
            List<String> conditions = Json.texts(result.path("bindingConditions"));
            if (!conditions.isEmpty()) {
                ObjectNode device = ((ObjectNode) result).retain("driver", "pool", "device", "shareID");
                conditions.forEach(type -> Conditions.set(device, type, true, now)
                        .put("reason", "Assumed")
                        .put("message", ""));
                devices.add(device);
            }
        }
        return new WriteRequest.Patch(
                claim.key(),
                "status",
                WriteRequest.PatchType.MERGE,
                Json.write(patch),
                WriteOptions.internal("driver", now));
    }
}
