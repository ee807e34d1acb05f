package dev.troupe.admission.dynamic;

import dev.troupe.api.ApiException;
import dev.troupe.api.ResourceKey;
import dev.troupe.protocol.object.Admission;
import java.util.function.Supplier;

/** Repeats admission if the object has changed meanwhile. */
final class Attempts {
    private static final int MAX_ATTEMPTS = 10;

    private Attempts() {}

    static <T> T of(ResourceKey key, Supplier<T> admission) {
        for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
            try {
                return admission.get();
            } catch (ApiException e) {
                if (!Admission.isStale(e)) {
                    throw e;
                }
            }
        }
        throw Admission.conflict(key);
    }
}
