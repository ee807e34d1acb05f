/** The projected sources {@code clusterTrustBundle} and {@code podCertificate}. */
@NullMarked
package dev.troupe.storage.projection;

import org.jspecify.annotations.NullMarked;
