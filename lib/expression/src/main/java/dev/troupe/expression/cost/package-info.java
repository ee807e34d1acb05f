/** What expressions cost, in the units of Kubernetes: estimated for a definition, and counted while they run. */
@NullMarked
package dev.troupe.expression.cost;

import org.jspecify.annotations.NullMarked;
