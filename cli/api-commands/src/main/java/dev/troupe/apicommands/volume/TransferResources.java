package dev.troupe.apicommands.volume;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.api.Resources;
import dev.troupe.api.quantity.PodAmounts;
import dev.troupe.api.quantity.Quantity;
import dev.troupe.api.quota.Quota;
import dev.troupe.api.quota.Scopes;
import dev.troupe.api.view.ObjectMetaView;
import java.util.List;
import java.util.Map;

/** Chooses the requests and limits of a transfer's pod so that they fit the LimitRanges and ResourceQuotas of a namespace. */
final class TransferResources {
    private static final long MEBIBYTE = 1 << 20;

    /** The amounts are millicores or bytes. */
    private enum Need {
        CPU("cpu", 100, 1000, 250, 10),
        MEMORY("memory", 32 * MEBIBYTE, 512 * MEBIBYTE, 128 * MEBIBYTE, 16 * MEBIBYTE),
        DISK("ephemeral-storage", MEBIBYTE, 64 * MEBIBYTE, 8 * MEBIBYTE, MEBIBYTE);

        private final String resource;
        private final long request;
        private final long limit;

        /** If a ratio would force the limit below this, the request rises instead. */
        private final long modestLimit;

        private final long minLimit;

        Need(String resource, long request, long limit, long modestLimit, long minLimit) {
            this.resource = resource;
            this.request = request;
            this.limit = limit;
            this.modestLimit = modestLimit;
            this.minLimit = minLimit;
        }

        long amount(Quantity quantity) {
            return this == CPU ? quantity.milliValue() : quantity.value();
        }

        String text(long amount) {
            return (this == CPU ? Quantity.ofMillis(amount) : Quantity.ofBytes(amount)).toString();
        }
    }

    /** @param rule the end of a sentence that says where the amount comes from */
    private record Bound(long amount, String rule) {
        static final Bound NONE = new Bound(Long.MAX_VALUE, "");

        Bound lower(Bound other) {
            return other.amount < amount ? other : this;
        }

        Bound higher(Bound other) {
            return other.amount > amount ? other : this;
        }
    }

    private final Need need;
    private Bound min = new Bound(0, "");
    private Bound maxRequest = Bound.NONE;
    private Bound maxLimit = Bound.NONE;
    private Bound ratio = Bound.NONE;

    private TransferResources(Need need) {
        this.need = need;
    }

    /**
     * Gives the pod's only container its resources.
     *
     * @throws IllegalStateException with the rules that contradict each other, if nothing fits
     */
    static void fit(ObjectNode pod, List<JsonNode> limitRanges, List<JsonNode> quotas) {
        ObjectNode resources = pod.withObject("/spec/containers/0/resources");
        resources.putObject("limits").put(Need.CPU.resource, 1); // scopes must not take the pod for BestEffort
        List<JsonNode> counting = quotas.stream()
                .filter(quota -> Scopes.match(quota.path("spec"), Resources.PODS, pod))
                .toList();
        for (Need need : Need.values()) {
            TransferResources choice = new TransferResources(need);
            limitRanges.forEach(choice::obeyRange);
            counting.forEach(choice::obeyQuota);
            if (need != Need.DISK || choice.isBounded()) {
                choice.writeTo(resources);
            }
        }
    }

    /** The pod has one container, so both types mean the same. */
    private void obeyRange(JsonNode range) {
        String source = "the LimitRange " + ObjectMetaView.of(range).name();
        for (JsonNode item : range.at("/spec/limits")) {
            if (!List.of("Container", "Pod").contains(Json.text(item, "type"))) {
                continue;
            }
            Quantity minimum = PodAmounts.parse(item.path("min")).get(need.resource);
            if (minimum != null) {
                min = min.higher(new Bound(need.amount(minimum), source + " demands at least " + minimum));
            }
            Quantity maximum = PodAmounts.parse(item.path("max")).get(need.resource);
            if (maximum != null) {
                maxLimit = maxLimit.lower(new Bound(need.amount(maximum), source + " allows at most " + maximum));
            }
            Quantity factor =
                    PodAmounts.parse(item.path("maxLimitRequestRatio")).get(need.resource);
            if (factor != null) {
                // Only its whole part counts, so that no rounding can exceed it.
                long whole = Math.max(1, (long) factor.doubleValue());
                ratio = ratio.lower(new Bound(whole, source + " allows a limit of " + factor + " times the request"));
            }
        }
    }

    private void obeyQuota(JsonNode quota) {
        maxRequest = maxRequest.lower(left(quota, need.resource)).lower(left(quota, "requests." + need.resource));
        maxLimit = maxLimit.lower(left(quota, "limits." + need.resource));
    }

    private Bound left(JsonNode object, String name) {
        Quota quota = Quota.of(object);
        Quantity hard = quota.hard().get(name);
        if (hard == null) {
            return Bound.NONE;
        }
        Map<String, Quantity> used = PodAmounts.parse(object.at("/status/used"));
        long left = Math.max(0, need.amount(hard.subtract(used.getOrDefault(name, Quantity.ZERO))));
        return new Bound(
                left, "the ResourceQuota " + quota.name() + " has " + need.text(left) + " of " + name + " left");
    }

    private boolean isBounded() {
        return min.amount() > 0 || !maxRequest.lower(maxLimit).lower(ratio).equals(Bound.NONE);
    }

    private void writeTo(ObjectNode resources) {
        Bound minLimit = min.higher(new Bound(need.minLimit, "it needs a limit of " + need.text(need.minLimit)));
        require(minLimit, maxLimit);
        require(min, maxRequest);
        long limit = Math.clamp(need.limit, minLimit.amount(), maxLimit.amount());
        long wanted = Math.max(need.request, Math.ceilDiv(need.modestLimit, ratio.amount()));
        long request = Math.clamp(wanted, min.amount(), Math.min(limit, maxRequest.amount()));
        if (!ratio.equals(Bound.NONE)) {
            long minRequest = Math.ceilDiv(minLimit.amount(), ratio.amount());
            require(new Bound(minRequest, minLimit.rule() + ", and " + ratio.rule()), maxRequest);
            if (request < Math.ceilDiv(limit, ratio.amount())) {
                limit = request * ratio.amount();
            }
        }
        resources.withObject("requests").put(need.resource, need.text(request));
        resources.withObject("limits").put(need.resource, need.text(limit));
    }

    private void require(Bound lower, Bound upper) {
        if (lower.amount() > upper.amount()) {
            throw new IllegalStateException("the pod that mounts the claim cannot get its " + need.resource + ": "
                    + lower.rule() + ", but " + upper.rule());
        }
    }
}
