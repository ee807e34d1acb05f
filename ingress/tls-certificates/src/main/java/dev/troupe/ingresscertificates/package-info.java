/** Issues and renews the certificates of Ingresses and Gateways. */
@NullMarked
package dev.troupe.ingresscertificates;

import org.jspecify.annotations.NullMarked;
