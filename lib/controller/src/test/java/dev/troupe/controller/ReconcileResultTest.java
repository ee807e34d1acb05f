package dev.troupe.controller;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.api.ApiException;
import dev.troupe.api.ResourceKey;
import java.util.List;
import org.junit.jupiter.api.Test;

class ReconcileResultTest {
    private static final ResourceKey POD = new ResourceKey("pods", "shop", "web");

    @Test
    void aWriteThatARoleOrAQuotaForbidsIsRepeated() {
        assertThat(ReconcileResult.refused(ApiException.forbidden(POD, "exceeded quota: small")))
                .isEqualTo(ReconcileResult.FAILED);
    }

    @Test
    void aWriteToANamespaceThatDoesNotExistYetIsRepeated() {
        assertThat(ReconcileResult.refused(ApiException.notFound(ResourceKey.clusterScoped("namespaces", "shop"))))
                .isEqualTo(ReconcileResult.FAILED);
    }

    @Test
    void aWriteToWhatIsGoneIsNotRepeated() {
        ApiException terminating = new ApiException(
                403,
                "Forbidden",
                "the namespace is being terminated",
                "",
                "pods",
                "web",
                List.of(new ApiException.Cause("NamespaceTerminating", "", "metadata.namespace")),
                0);
        assertThat(ReconcileResult.refused(terminating)).isEqualTo(ReconcileResult.NOTHING);
        assertThat(ReconcileResult.refused(ApiException.notFound(POD))).isEqualTo(ReconcileResult.NOTHING);
    }
}
