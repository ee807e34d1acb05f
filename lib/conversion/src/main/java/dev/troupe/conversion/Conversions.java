package dev.troupe.conversion;

import dev.troupe.api.KindDefinition;
import dev.troupe.api.KindDefinition.CustomVersions;
import dev.troupe.api.Resources;

/**
 * Finds the conversions between the versions of a kind.
 *
 * @param webhook asks the webhooks of custom kinds
 */
public record Conversions(RemoteConverter webhook) {

    /** Between the stored version of a custom kind and {@code version}, which may be the same. */
    public Conversion of(KindDefinition kind, CustomVersions custom, String version) {
        return custom.hasWebhook()
                ? new WebhookConversion(kind, custom, version, webhook)
                : new CustomConversion(kind, custom, version);
    }

    /** Between the stored version of a built-in kind and another one. */
    public static Conversion of(KindDefinition kind, KindDefinition.Alias alias) {
        if (kind.resource().equals(Resources.EVENTS) && alias.group().equals("events.k8s.io")) {
            return new EventConversion();
        }
        if (kind.resource().equals(Resources.HORIZONTAL_POD_AUTOSCALERS)) {
            return new AutoscalerConversion();
        }
        throw new IllegalArgumentException("cannot convert " + kind.resource() + " to " + alias);
    }
}
