/** Checks the keys and the certificates in PodCertificateRequests and ClusterTrustBundles, and who may write these. */
@NullMarked
package dev.troupe.admission.certificate;

import org.jspecify.annotations.NullMarked;
