/** The controller of Deployments. */
@NullMarked
package dev.troupe.workload.deployment;

import org.jspecify.annotations.NullMarked;
