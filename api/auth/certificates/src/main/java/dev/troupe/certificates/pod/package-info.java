/** The signer {@code troupe.dev/pod} with its CA, and the trust bundles that Troupe publishes (ADR 139). */
@NullMarked
package dev.troupe.certificates.pod;

import org.jspecify.annotations.NullMarked;
