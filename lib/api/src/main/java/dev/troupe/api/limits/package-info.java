/** LimitRange: defaults and bounds for the resources of new pods and volume claims. */
@NullMarked
package dev.troupe.api.limits;

import org.jspecify.annotations.NullMarked;
