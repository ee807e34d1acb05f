/** Checks the keys and the certificates in PodCertificateRequests, and who may answer these. */
@NullMarked
package dev.troupe.admission.certificate;

import org.jspecify.annotations.NullMarked;
