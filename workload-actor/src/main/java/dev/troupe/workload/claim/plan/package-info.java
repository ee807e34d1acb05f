/** Pure decisions about ResourceClaims and the taints of their devices. */
@NullMarked
package dev.troupe.workload.claim.plan;

import org.jspecify.annotations.NullMarked;
