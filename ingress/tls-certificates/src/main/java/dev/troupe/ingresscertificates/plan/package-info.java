/** Decides which certificates to issue, and when an ACME server may be asked. */
@NullMarked
package dev.troupe.ingresscertificates.plan;

import org.jspecify.annotations.NullMarked;
