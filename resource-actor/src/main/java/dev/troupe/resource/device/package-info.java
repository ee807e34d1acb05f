/** The strategies of the kinds in resource.k8s.io. */
@NullMarked
package dev.troupe.resource.device;

import org.jspecify.annotations.NullMarked;
