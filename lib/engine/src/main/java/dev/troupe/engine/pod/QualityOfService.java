package dev.troupe.engine.pod;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.api.Kinds;
import dev.troupe.api.Resources;
import dev.troupe.api.defaults.Defaults;
import dev.troupe.api.quantity.Quantity;
import java.util.List;

/**
 * A pod's quality of service class.
 *
 * @see <a href="https://kubernetes.io/docs/concepts/workloads/pods/pod-qos/">Pod Quality of Service Classes</a>
 */
public enum QualityOfService {
    GUARANTEED("Guaranteed"),
    BURSTABLE("Burstable"),
    BEST_EFFORT("BestEffort");

    private static final List<String> COUNTED = List.of("cpu", "memory");

    private final String title;

    QualityOfService(String title) {
        this.title = title;
    }

    /** The name of the class in the API. */
    public String title() {
        return title;
    }

    /** The class of a pod with this spec. Requests or limits of the pod itself replace those of its containers. */
    public static QualityOfService of(JsonNode spec) {
        JsonNode whole = spec.path("resources");
        if (!whole.path("requests").isEmpty() || !whole.path("limits").isEmpty()) {
            return ofWhole(withDefaults(spec).path("resources"));
        }
        boolean guaranteed = true;
        boolean anything = false;
        for (String list : List.of("containers", "initContainers")) {
            for (JsonNode container : spec.path(list)) {
                JsonNode limits = container.path("resources").path("limits");
                JsonNode requests = container.path("resources").path("requests");
                for (String resource : COUNTED) {
                    boolean limited = isPositive(limits.path(resource));
                    boolean requested = isPositive(requests.path(resource));
                    anything |= limited || requested;
                    guaranteed &= limited
                            && (!requests.has(resource) || same(limits.path(resource), requests.path(resource)));
                }
            }
        }
        if (!anything) {
            return BEST_EFFORT;
        }
        return guaranteed ? GUARANTEED : BURSTABLE;
    }

    private static QualityOfService ofWhole(JsonNode resources) {
        boolean guaranteed = true;
        boolean anything = false;
        for (String resource : COUNTED) {
            JsonNode limit = resources.path("limits").path(resource);
            JsonNode request = resources.path("requests").path(resource);
            anything |= isPositive(limit) || isPositive(request);
            guaranteed &= isPositive(limit) && isPositive(request) && same(limit, request);
        }
        if (!anything) {
            return BEST_EFFORT;
        }
        return guaranteed ? GUARANTEED : BURSTABLE;
    }

    /** Missing resources of the pod default to the sum of its containers. */
    private static JsonNode withDefaults(JsonNode spec) {
        ObjectNode pod = Json.object();
        pod.set("spec", spec.deepCopy());
        Defaults.apply(Kinds.builtIn().get(Resources.PODS), pod);
        return pod.path("spec");
    }

    private static boolean isPositive(JsonNode quantity) {
        return !quantity.isMissingNode() && milli(quantity) > 0;
    }

    private static boolean same(JsonNode one, JsonNode other) {
        return milli(one) == milli(other);
    }

    /** An invalid quantity counts as zero here; validation refuses it afterwards. */
    private static long milli(JsonNode quantity) {
        try {
            return Quantity.parse(quantity.asText()).milliValue();
        } catch (IllegalArgumentException unreadable) {
            return 0;
        }
    }
}
