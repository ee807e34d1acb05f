package dev.troupe.resource.quota.plan;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.quantity.Quantity;
import dev.troupe.api.quota.DeviceUsage;
import dev.troupe.api.quota.Quota;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;

/** One quota, and what each existing object uses of it. */
final class QuotaAccount {
    private final Quota quota;
    private final DeviceUsage.Related related;
    private final Map<ResourceKey, Map<String, Quantity>> shares = new HashMap<>();
    private final Map<String, Quantity> total = new TreeMap<>();

    QuotaAccount(Quota quota, DeviceUsage.Related related) {
        this.related = related;
        this.quota = quota;
        quota.hard().keySet().forEach(resource -> total.put(resource, Quantity.ZERO));
    }

    Quota quota() {
        return quota;
    }

    void put(ResourceKey key, JsonNode object, Instant now) {
        remove(key);
        Map<String, Quantity> share = quota.share(key.resource(), object, related, now);
        if (!share.isEmpty()) {
            shares.put(key, share);
            share.forEach((resource, amount) -> total.merge(resource, amount, Quantity::add));
        }
    }

    void remove(ResourceKey key) {
        Map<String, Quantity> share = shares.remove(key);
        if (share != null) {
            share.forEach((resource, amount) -> total.merge(resource, amount, Quantity::subtract));
        }
    }

    Map<String, Quantity> of(ResourceKey key) {
        return shares.getOrDefault(key, Map.of());
    }

    /** What all existing objects use, with zeros for unused resources. */
    Map<String, Quantity> total() {
        return new TreeMap<>(total);
    }
}
