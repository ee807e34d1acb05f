/** Kubernetes' Pod Security Standards. */
@NullMarked
package dev.troupe.api.podsecurity;

import org.jspecify.annotations.NullMarked;
